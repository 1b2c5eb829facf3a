package dev.longhaul.chaos.client.application;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.results.record.Measurement.Period;
import dev.longhaul.results.record.Measurement.Requests;
import dev.longhaul.text.NumberText;
import java.util.List;
import java.util.Map;

/**
 * Holds a watch at the region's nearest node, and writes the watched key. Like a client library, it reconnects only
 * when the stream ends.
 */
final class Watcher implements Transport.Exchange {

    private static final long RECONNECT_PAUSE = 100_000_000;
    private static final long SILENT = 2_000_000_000;
    private static final ClientPolicy WRITES = ClientPolicy.of(SILENT, 0);

    private final RegionClient client;
    private final String key;
    private final String mark;
    private final Tally delays = new Tally();
    private int connections;
    private long lastEvent;
    private long silence;
    private boolean writing = true;

    /** Starts the watch, and a write every {@code interval} nanoseconds. */
    Watcher(RegionClient client, String key, long interval) {
        this.client = client;
        this.key = key;
        mark = client.variables().nextValue() + "-";
        connect();
        client.every(interval, this::write);
    }

    private void connect() {
        String operation = client.application().watch().orElseThrow();
        Map<String, String> values = client.variables().next(operation);
        values.put(Variables.KEY, key);
        List<Integer> nodes = client.site().nearest();
        client.transport().stream(nodes.get(connections++ % nodes.size()), new Call.Named(operation, values), this);
    }

    private void write() {
        if (writing) {
            client.request(Application.WRITE, WRITES)
                    .with(Map.of(Variables.KEY, key, Variables.VALUE, mark + client.now())).start(any -> {});
        }
    }

    @Override
    public void answered(Answer event) {
        if (!event.done()) {
            return;
        }
        silence = lastEvent == 0 ? 0 : Math.max(silence, client.now() - lastEvent);
        lastEvent = client.now();
        if (event.body().startsWith(mark)) {
            NumberText.whole(event.body().substring(mark.length())).ifPresent(due -> delays.add(lastEvent - due));
        }
    }

    @Override
    public void failed(boolean sent) {
        client.schedule(RECONNECT_PAUSE, this::connect);
    }

    boolean isSilent() {
        return lastEvent == 0 || client.now() - lastEvent > SILENT;
    }

    /** Forgets the silences so far. */
    void reset() {
        silence = 0;
    }

    Period longestSilence() {
        return new Period(Math.max(silence, client.now() - lastEvent), isSilent());
    }

    /** Stops writing, and returns the delays from this region's writes to their events. */
    Requests stop() {
        writing = false;
        return delays.summary();
    }
}
