package dev.longhaul.results.safety.history;

import dev.longhaul.results.safety.history.Op.Function;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Tells names of locks from names of holders: only a lock is taken by several processes of which one takes other locks too. */
final class LockNames {
    private LockNames() {
    }

    /** The same requests, with the names of locks as keys; without values that never come twice: they name requests, and processes hold the lock. */
    static List<Request> opened(List<Request> requests) {
        Map<Object, Set<Integer>> processes = new HashMap<>();
        Map<Integer, Set<Object>> names = new HashMap<>();
        for (Request request : requests) {
            boolean lock = request.function() == Function.ACQUIRE || request.function() == Function.RELEASE;
            if (!lock || request.key() != null || request.asked() == null) {
                return requests;
            }
            processes.computeIfAbsent(request.asked(), name -> new HashSet<>()).add(request.call().process());
            names.computeIfAbsent(request.call().process(), process -> new HashSet<>()).add(request.asked());
        }
        if (processes.size() == requests.size() && requests.size() > 1) {
            return requests.stream().map(request -> request.with(null, null, request.answered())).toList();
        }
        boolean locks = processes.values().stream().anyMatch(several -> several.size() > 1)
                && names.values().stream().anyMatch(several -> several.size() > 1);
        return locks
                ? requests.stream().map(request -> request.with(request.asked(), null, request.answered())).toList()
                : requests;
    }
}
