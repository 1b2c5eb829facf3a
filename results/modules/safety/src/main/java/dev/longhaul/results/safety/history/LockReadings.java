package dev.longhaul.results.safety.history;

import dev.longhaul.results.safety.history.Op.Function;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Other meanings of lock operations, and leases that expire. See {@link Readings}. */
final class LockReadings {
    private static final Pattern LOCK_NAME = Pattern.compile("lock|mutex|res|key|job|table|row|file|/",
            Pattern.CASE_INSENSITIVE);
    private static final Pattern HOLDER = Pattern.compile(
            "\\d|tok|client|owner|holder|worker|session|proc|node|^(alice|bob|carol|charlie|dave|eve)$",
            Pattern.CASE_INSENSITIVE);
    private static final Pattern SHARED = Pattern.compile(
            "shared(?!=false)|(mode|kind)=:?(r|s|read)\\b|permits|capacity|semaphore", Pattern.CASE_INSENSITIVE);
    private static final Pattern TIME_TO_LIVE = Pattern.compile("(.*[_-])?(ttl|lease|expir|ex$|px$).*");

    private LockReadings() {
    }

    /** A release without a name releases the lock that its process acquired last. */
    static List<Request> named(List<Request> requests) {
        Map<Integer, Object> last = new HashMap<>();
        List<Request> named = new ArrayList<>();
        for (Request request : requests) {
            Object name = request.asked() == null ? last.get(request.call().process()) : request.asked();
            if (request.is(Function.ACQUIRE) && !request.call().outcome().equals("fail")) {
                last.put(request.call().process(), name);
            }
            named.add(request.locks() && name != null
                    ? request.with(request.key() == null ? name : List.of(request.key(), name), null,
                            request.answered())
                    : request);
        }
        return named;
    }

    /** Values may name locks unless a key does, or each belongs to one process and looks like an id or a token. */
    static boolean mayBeNames(List<Request> requests) {
        Map<Object, Set<Integer>> users = new HashMap<>();
        for (Request request : requests) {
            if (request.is(Function.ACQUIRE) && request.asked() != null && request.key() == null) {
                users.computeIfAbsent(request.asked(), name -> new HashSet<>()).add(request.call().process());
            }
        }
        return users.entrySet().stream().anyMatch(value -> value.getValue().size() > 1
                || LOCK_NAME.matcher(value.getKey().toString()).find()
                || !HOLDER.matcher(value.getKey().toString()).find());
    }

    static List<Request> tokens(List<Request> requests) {
        return ValueReadings.each(requests,
                request -> request.is(Function.ACQUIRE) && request.differs()
                        && !WriteAnswers.acknowledges("", request.answered()),
                request -> request.with(request.key(), request.answered(), request.answered()));
    }

    /** A read then finds the name of a process. */
    static List<Request> byProcess(List<Request> requests) {
        boolean matters = requests.stream()
                .anyMatch(request -> request.is(Function.READ) || request.locks() && request.asked() != null);
        return ValueReadings.each(requests, request -> matters && request.locks(),
                request -> request.with(request.key(), request.call().begun().process(), request.answered()));
    }

    /** Drops the acquires of a process that holds the lock, and the releases that match them. */
    static List<Request> counted(List<Request> requests) {
        return reentrant(requests, Integer.MAX_VALUE);
    }

    /** Drops the acquires of a process that holds the lock; its first release frees the lock. */
    static List<Request> renewed(List<Request> requests) {
        return reentrant(requests, 1);
    }

    private static List<Request> reentrant(List<Request> requests, int deepest) {
        Map<List<Object>, Integer> depths = new HashMap<>();
        List<Request> outer = new ArrayList<>();
        for (Request request : requests) {
            int depth = depths.getOrDefault(holder(request), 0);
            boolean counts = request.locks() && request.done() && !Boolean.FALSE.equals(request.answered());
            boolean acquires = request.is(Function.ACQUIRE);
            if (counts) {
                depths.put(holder(request), acquires ? Math.min(deepest, depth + 1) : Math.max(0, depth - 1));
            }
            if (!counts || depth < (acquires ? 1 : 2)) {
                outer.add(request);
            }
        }
        return outer;
    }

    /** Drops the releases of a process that has not acquired the lock since its last release. */
    static List<Request> idempotent(List<Request> requests) {
        Set<List<Object>> holders = new HashSet<>();
        List<Request> effective = new ArrayList<>();
        for (Request request : requests) {
            boolean failed = request.call().outcome().equals("fail") || Boolean.FALSE.equals(request.answered());
            if (request.is(Function.ACQUIRE) && !failed) {
                holders.add(holder(request));
            }
            if (!request.is(Function.RELEASE) || !request.done() || holders.remove(holder(request))) {
                effective.add(request);
            }
        }
        return effective;
    }

    private static List<Object> holder(Request request) {
        return Arrays.asList(request.key(), request.call().process());
    }

    /** Whether it acquires a read lock or a permit of a semaphore, which several clients may hold at once. */
    static boolean shares(Request request) {
        return request.is(Function.ACQUIRE) && SHARED
                .matcher(request.call().begun().fields() + " " + request.asked()).find();
    }

    static boolean haveTimeToLive(List<Request> requests) {
        return requests.stream().anyMatch(LockReadings::hasTimeToLive);
    }

    private static boolean hasTimeToLive(Request request) {
        List<Object> maps = Arrays.asList(request.call().begun().fields(), request.asked(), request.answered(),
                request.done() ? request.call().ended().fields() : null);
        return maps.stream().anyMatch(value -> value instanceof Map<?, ?> map && map.entrySet().stream()
                .anyMatch(field -> TIME_TO_LIVE.matcher(HistoryEntry.word(field.getKey())).matches()
                        && !ValueReadings.meansAbsent(field.getValue())));
    }

    /** Adds a release or delete that may take effect at any time after each acquire or write with a time to live. */
    static List<Request> expiring(List<Request> requests) {
        boolean all = !haveTimeToLive(requests);
        List<Request> expiring = new ArrayList<>();
        List<Request> expiries = new ArrayList<>();
        for (Request request : requests) {
            if (!request.is(Function.RELEASE) || !request.done()) {
                expiring.add(request);
            }
            boolean leased = request.is(Function.ACQUIRE)
                    || request.is(Function.WRITE) && (all || hasTimeToLive(request));
            if (leased && !request.call().outcome().equals("fail")) {
                expiries.add(new Request(request.pending().call(), request.locks() ? Function.RELEASE : Function.DELETE,
                        request.key(), request.locks() ? request.asked() : null, HistoryEntry.ABSENT));
            }
        }
        expiring.addAll(expiries);
        return expiring;
    }
}
