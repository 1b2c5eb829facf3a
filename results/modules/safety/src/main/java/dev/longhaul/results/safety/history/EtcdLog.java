package dev.longhaul.results.safety.history;

import dev.longhaul.results.safety.history.Op.Function;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Makes operations of Jepsen's log of a compare-and-set register, as Porcupine's etcd tests do: a read of nil found no value, and a refused
 * compare-and-set ({@code :fail}) found another value than the expected one, so that it is a read of that; unless another reason stands behind it. A timed-out
 * read is left out, a timed-out write or compare-and-set stays pending.
 */
final class EtcdLog {
    private static final Set<Function> FUNCTIONS = EnumSet.of(Function.READ, Function.WRITE, Function.CAS);
    private static final Pattern TIMED_OUT = Pattern.compile("time[d -]*out");
    private static final Pattern OTHER_VALUE = Pattern
            .compile("compare|precondition|mismatch|not[- ]match|not[- ]equal|did-not-succeed|cas-failed");

    private final String source;
    private final List<Op> operations = new ArrayList<>();
    private final List<Op> failed = new ArrayList<>();

    private EtcdLog(String source) {
        this.source = source;
    }

    static History of(Calls calls, int lines, Map<Assumption, String> assumed) throws HistoryFormatException {
        String source = calls.source;
        EtcdLog log = new EtcdLog(source);
        ClientProcesses clients = calls.clients;
        for (HistoryEntry event : clients.events()) {
            log.demandWords(event);
        }
        Readings.applied(requests(calls, assumed), assumed).forEach(log::add);
        return new History(source, HistoryFormat.PORCUPINE_ETCD, log.operations, false, log.failed.size(), 0,
                new LeftOut(log.failed, clients.others(), lines), clients.names());
    }

    static List<Request> requests(Calls calls, Map<Assumption, String> assumed)
            throws HistoryFormatException {
        return calls.inOrder(assumed).stream().map(call -> new Request(call,
                Function.of(HistoryEntry.word(call.begun().function())), null, call.begun().value(), call.answer()))
                .toList();
    }

    private void demandWords(HistoryEntry event) throws HistoryFormatException {
        switch (HistoryEntry.word(event.type())) {
            case "invoke", "ok", "fail", "info" -> {
            }
            default ->
                throw new HistoryFormatException(source, event.line(), "unknown event type " + EdnText.of(event.type()),
                        "Use :invoke, :ok, :fail or :info.");
        }
        Function function = Function.of(HistoryEntry.word(event.function()));
        if (function == null || !FUNCTIONS.contains(function)) {
            throw new HistoryFormatException(source, event.line(),
                    "unsupported operation " + EdnText.of(event.function()),
                    "The porcupine-etcd format supports only :read, :write and :cas. Try --format jepsen.");
        }
    }

    private void add(Request request) {
        Call call = request.call();
        Function function = request.function();
        Object argument = function == Function.READ ? null : request.asked();
        switch (call.outcome()) {
            case "ok" -> operations.add(returned(call, function, ended(request, argument), switch (function) {
                case READ -> request.answered();
                case CAS -> true;
                default -> Op.UNKNOWN;
            }));
            case "fail" -> fail(call, function, argument);
            default -> operations.add(pending(call, function, argument));
        }
    }

    /** What counts is the value with which it ended. */
    private static Object ended(Request request, Object argument) {
        return request.is(Function.WRITE) && request.answered() != HistoryEntry.ABSENT
                || request.is(Function.CAS) && request.answered() instanceof List ? request.answered() : argument;
    }

    private void fail(Call call, Function function, Object argument) {
        String reason = reason(call);
        if (function != Function.READ && TIMED_OUT.matcher(reason).find()) {
            operations.add(pending(call, function, argument));
        } else if (function == Function.CAS && (reason.isEmpty() || OTHER_VALUE.matcher(reason).find())) {
            operations.add(returned(call, function, argument, false));
        } else {
            failed.add(pending(call, function, argument));
        }
    }

    /** It stands behind the value, or in its place. */
    private static String reason(Call call) {
        Object value = call.answer();
        return ((value instanceof Keyword || value instanceof String ? value + " " : "") + call.ended().reason())
                .toLowerCase(Locale.ROOT);
    }

    private static Op returned(Call call, Function function, Object argument, Object result) {
        return new Op(call.process(), function, "", argument, result, call.invoked(), call.returned(),
                call.begun().line());
    }

    private static Op pending(Call call, Function function, Object argument) {
        return new Op(call.process(), function, "", argument, Op.UNKNOWN, call.invoked(), Op.NEVER,
                call.begun().line());
    }
}
