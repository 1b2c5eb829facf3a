package dev.longhaul.results.safety.history;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** The events of a history file, parsed once, and the different ways in which they can be read. */
public final class Recording {
    /**
     * A plausible answer to a question that the file leaves open.
     *
     * @param answer null where no reading follows from it, so that nothing can be checked
     * @param line the first line that the answer affects; 0 if it concerns the whole file
     */
    public record Alternative(Assumption assumption, String answer, int line) {}

    private final Calls calls;
    private final int otherLines;
    /** Longhaul's own format leaves nothing open; null for all others. */
    private final History own;

    private Recording(String source, List<HistoryEntry> events, int otherLines, History own) {
        this.calls = new Calls(source, events);
        this.otherLines = otherLines;
        this.own = own;
    }

    /** Parses a file, or the history of a run directory. */
    public static Recording of(Path path, HistoryFormat format) throws IOException {
        HistoryFile file = HistoryFile.of(path);
        String source = path.toString();
        if (format == HistoryFormat.LONGHAUL) {
            return new Recording(source, List.of(), 0, LonghaulHistory.read(file));
        }
        String text = file.text();
        Syntax syntax = format == HistoryFormat.PORCUPINE_ETCD ? Syntax.LINES : Syntax.of(text);
        if (syntax == Syntax.LINES) {
            OperationLines lines = OperationLines.read(source, text);
            return new Recording(source, lines.events(), lines.others(), null);
        }
        return new Recording(source,
                syntax == Syntax.JSON ? JsonEvents.read(source, text) : EdnEvents.read(source, text), 0, null);
    }

    /** The history under these assumptions. The reader picks the likeliest answer to every other question. */
    public History read(HistoryFormat format, Map<Assumption, String> assumed) throws HistoryFormatException {
        if (own != null) {
            return own;
        }
        return format == HistoryFormat.PORCUPINE_ETCD
                ? EtcdLog.of(calls, otherLines, assumed)
                : JepsenHistory.of(calls, otherLines, format, assumed);
    }

    /** The answers for which the file has some evidence, to the questions that these assumptions leave open. */
    public List<Alternative> alternatives(HistoryFormat format, Map<Assumption, String> assumed)
            throws HistoryFormatException {
        if (own != null) {
            return List.of();
        }
        ClientProcesses clients = calls.clients;
        List<Alternative> all = new ArrayList<>();
        for (String order : OrderReadings.plausible(clients.events())) {
            if (order.equals("processes") || reorders(order)) {
                all.add(new Alternative(Assumption.ORDER, order, 0));
            }
        }
        all.addAll(FieldReadings.alternatives(clients.events()));
        all.addAll(Readings.alternatives(JepsenHistory.requests(calls, format, assumed), format));
        clients.unknown().ifPresent(event -> all.add(new Alternative(Assumption.UNMODELLED, null, event.line())));
        all.removeIf(alternative -> assumed.containsKey(alternative.assumption()));
        return all;
    }

    private boolean reorders(String order) {
        try {
            List<Call> usual = calls.inOrder(Map.of());
            List<Call> other = calls.inOrder(Map.of(Assumption.ORDER, order));
            return IntStream.range(0, usual.size()).anyMatch(i -> usual.get(i).process() != other.get(i).process()
                    || usual.get(i).invoked() != other.get(i).invoked()
                    || usual.get(i).returned() != other.get(i).returned());
        } catch (HistoryFormatException noSuchOrder) {
            return false;
        }
    }

    /** The names of the clients. */
    public Set<String> processes() {
        Set<String> names = new TreeSet<>();
        calls.clients.events().forEach(event -> names.add(event.process().toString()));
        return names;
    }
}
