package dev.longhaul.chaos.client.application;

import dev.longhaul.results.record.Measurement;
import java.util.OptionalLong;

/** Records when no request of any region succeeds, for trials whose measurements leave no room for probes. */
final class OutageLog implements RegionClient.Observer {

    /** An outage is recorded again whenever it has grown by this much, so that a stopped run keeps it. */
    private static final long STEP = 1_000_000_000;

    private final ClientHost host;
    private OptionalLong since = OptionalLong.empty();
    private long recorded;

    OutageLog(ClientHost host) {
        this.host = host;
    }

    @Override
    public void attempted(Request request) {
        long now = request.client.now();
        if (since.isEmpty()) {
            since = OptionalLong.of(now);
        } else if (now - since.getAsLong() >= recorded + STEP) {
            record(now, true);
        }
    }

    @Override
    public void served(Request request) {
        if (isOpen()) {
            record(request.client.now(), false);
        }
        reset();
    }

    void reset() {
        since = OptionalLong.empty();
        recorded = 0;
    }

    boolean isOpen() {
        return recorded > 0;
    }

    private void record(long now, boolean open) {
        recorded = now - since.getAsLong();
        host.sink().accept(new Measurement.Outage(since.getAsLong(), host.site().cluster(), host.site().trial().get(),
                new Measurement.Period(recorded, open)));
    }
}
