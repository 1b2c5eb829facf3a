package dev.longhaul.results.safety.history;

import dev.longhaul.results.safety.history.Op.Function;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Makes operations of the events of Jepsen and Knossos ({@code {:process 0, :type :invoke, :f :cas, :value [1 2]}}), and of those of Porcupine's key-value
 * tests, which are the same with a {@code :key}.
 *
 * <p>As in Knossos, the value with which an operation ended is the one that counts. A read that returned nil found no value; {@link NilReads} has
 * the other reading.
 */
final class JepsenHistory {
    static final String EXAMPLE = "An event is a map such as {:process 0, :type :invoke, :f :write, :value 3}.";
    private static final Set<String> TYPES = Set.of("invoke", "ok", "fail", "info");

    private static final Set<String> MICRO = Set.of("r", "w", "append");
    private static final Set<Function> WRITES = EnumSet.of(Function.WRITE, Function.APPEND, Function.ADD);

    private final String source;
    private final HistoryFormat format;
    private final KeyNames keys = new KeyNames();
    private final List<Op> operations = new ArrayList<>();
    private final List<Op> failed = new ArrayList<>();
    private final LearntValues learnt;
    private WriteAnswers answers;

    private JepsenHistory(String source, HistoryFormat format, Map<Assumption, String> assumed) {
        this.source = source;
        this.format = format;
        this.learnt = new LearntValues(source, operations, "completed".equals(assumed.get(Assumption.WRITE_VALUE)));
    }

    /** @param lines how many of the file tell no event */
    static History of(Calls calls, int lines, HistoryFormat format,
            Map<Assumption, String> assumed) throws HistoryFormatException {
        String source = calls.source;
        JepsenHistory reader = new JepsenHistory(source, format, assumed);
        ClientProcesses clients = calls.clients;
        for (HistoryEntry event : clients.events()) {
            reader.demandWords(event);
        }
        boolean guessLocks = !assumed.containsKey(Assumption.LOCK_VALUE)
                && !"value".equals(assumed.get(Assumption.KEY));
        List<Request> opened = Readings.applied(reader.opened(calls, assumed, guessLocks), assumed);
        opened.forEach(request -> reader.keys.add(request.key()));
        reader.answers = new WriteAnswers(opened);
        opened.forEach(reader::add);
        reader.learnt.demandKnown();
        return new History(source, format, reader.operations, false, reader.failed.size(), 0,
                new LeftOut(reader.failed, clients.others(), lines), clients.names());
    }

    /** The requests with their keys, before any guess at what the values of locks are. */
    static List<Request> requests(Calls calls, HistoryFormat format,
            Map<Assumption, String> assumed) throws HistoryFormatException {
        return format == HistoryFormat.PORCUPINE_ETCD
                ? EtcdLog.requests(calls, assumed)
                : new JepsenHistory(calls.source, format, assumed).opened(calls, assumed, false);
    }

    private List<Request> opened(Calls calls, Map<Assumption, String> assumed, boolean guessLocks)
            throws HistoryFormatException {
        List<Request> requests = new ArrayList<>();
        for (Call call : FieldReadings.applied(source, calls.inOrder(assumed),
                assumed)) {
            requests.add(request(call));
        }
        requests = Descriptions.opened(requests);
        if (format != HistoryFormat.JEPSEN) {
            return requests;
        }
        List<Request> named = NamedKeys.opened(requests);
        return Tuples.opened(source, guessLocks ? LockNames.opened(named) : named);
    }

    private void demandWords(HistoryEntry event) throws HistoryFormatException {
        if (!TYPES.contains(HistoryEntry.word(event.type()))) {
            throw new HistoryFormatException(source, event.line(), "invalid :type " + EdnText.of(event.type()),
                    "Use :invoke, :ok, :fail or :info.");
        }
        String function = HistoryEntry.word(event.function());
        if (event.is("invoke") && Function.of(function) == null && !function.equals("txn")) {
            throw new HistoryFormatException(source, event.line(),
                    event.function() == null ? "the event has no :f" : "unsupported :f " + EdnText.of(event.function()),
                    "Use :read, :write, :cas, :append, :add, :acquire, :release, :delete, :get or :put.");
        }
        if (format == HistoryFormat.PORCUPINE_KV && event.is("invoke") && event.key() == HistoryEntry.ABSENT) {
            throw new HistoryFormatException(source, event.line(), "the event has no :key",
                    "The porcupine-kv format requires a key in every operation, as in {:process 0, :type"
                            + " :invoke, :f :get, :key \"x\", :value nil}.");
        }
    }

    private Request request(Call call) throws HistoryFormatException {
        HistoryEntry begun = call.begun();
        String word = HistoryEntry.word(begun.function());
        if (isTransaction(begun)) {
            List<?> one = single(begun.value(), begun.line());
            Object answer = call.answer() instanceof List<?>
                    ? single(call.answer(), begun.line()).get(2)
                    : HistoryEntry.ABSENT;
            return new Request(call, Function.of(HistoryEntry.word(one.get(0))), one.get(1), one.get(2), answer);
        }
        Function function = Function.of(word);
        boolean silent = function == Function.ADD
                ? begun.value() == null
                : (function == Function.WRITE || function == Function.APPEND) && begun.value() == HistoryEntry.ABSENT
                        && call.answer() == HistoryEntry.ABSENT;
        if (silent) {
            throw new HistoryFormatException(source, begun.line(), "the :" + word + " has no :value",
                    "Record the value that is written or added, such as :value 3."
                            + (function == Function.ADD ? " An :add without a :value field adds 1." : ""));
        }
        if (Boolean.FALSE.equals(call.answer()) && call.outcome().equals("ok") && begun.valueOrNull() != null
                && !(begun.value() instanceof Boolean) && WRITES.contains(function)) {
            throw new HistoryFormatException(source, call.ended().line(),
                    "the :" + word + " completed with :ok, but its value is false",
                    "Use :ok for an operation that took effect and :fail for one that did not.");
        }
        Object asked = function == Function.ADD && begun.value() == HistoryEntry.ABSENT
                ? (Object) 1L
                : begun.valueOrNull();
        return new Request(call, function, begun.key() == HistoryEntry.ABSENT ? null : begun.key(), asked,
                call.answer());
    }

    /** Whether it is called a transaction, or has the operations of one, such as {@code [[:w 9 2]]}. */
    static boolean isTransaction(HistoryEntry begun) {
        if (HistoryEntry.word(begun.function()).equals("txn")) {
            return true;
        }
        return begun.value() instanceof List<?> all && !all.isEmpty() && all.stream().allMatch(
                one -> one instanceof List<?> parts && parts.size() == 3
                        && MICRO.contains(HistoryEntry.word(parts.get(0))));
    }

    /** A transaction of one read, write or append is an operation on one key. */
    private List<?> single(Object value, int line) throws HistoryFormatException {
        if (value instanceof List<?> operations && operations.size() == 1 && operations.get(0) instanceof List<?> one
                && one.size() == 3 && Function.of(HistoryEntry.word(one.get(0))) != null) {
            return one;
        }
        throw new HistoryFormatException(source, line, "multi-operation transactions are not supported",
                "Longhaul checks the linearizability of single operations. Use Elle to check transactions.");
    }

    private void add(Request request) {
        Call call = request.call();
        boolean done = call.outcome().equals("ok");
        Object argument = done ? argument(request) : request.function() == Function.READ ? null : request.asked();
        Op op = new Op(call.process(), request.function(), keys.name(request.key()), argument,
                done ? result(request) : Op.UNKNOWN, call.invoked(), done ? call.returned() : Op.NEVER,
                call.begun().line());
        boolean locked = request.function() != Function.ACQUIRE || !Boolean.FALSE.equals(request.answered());
        (call.outcome().equals("fail") || !locked ? failed : operations).add(op);
        learnt.accept(request, op);
    }

    private Object argument(Request request) {
        Object answered = request.answered();
        boolean decides = format == HistoryFormat.JEPSEN && answered != HistoryEntry.ABSENT;
        return switch (request.function()) {
            case READ -> null;
            case WRITE -> decides ? answers.written(request) : request.asked();
            case CAS -> decides && (answered instanceof List || answered instanceof Versioned)
                    ? answered
                    : request.asked();
            // the answer may be a sum, or a length
            case APPEND, ADD, DELETE, ACQUIRE, RELEASE -> request.asked();
        };
    }

    private Object result(Request request) {
        Object answered = request.answered() == HistoryEntry.ABSENT ? null : request.answered();
        if (request.function() == Function.CAS) {
            return !Boolean.FALSE.equals(answered);
        }
        return request.function() == Function.READ ? answered : Op.UNKNOWN;
    }
}
