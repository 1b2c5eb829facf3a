package dev.longhaul.chaos.client;

import dev.longhaul.chaos.workload.LoadReport.ClientReport;
import dev.longhaul.results.record.Operation.Outcome;

/** What one client has done so far. Written by its thread, read by the trial. */
final class ClientTally {
    private final int client;
    private final String region;
    private long started;
    private long acknowledged;
    private long refused;
    private long unknown;
    private long unsent;
    private long waited;
    private long queued;
    private long lastAcknowledged = -1;
    private long lastAcknowledgedWrite = -1;
    private long lastServed = -1;

    ClientTally(int client, String region) {
        this.client = client;
        this.region = region;
    }

    String region() {
        return region;
    }

    synchronized void started() {
        started++;
    }

    /** @param served whether that shows that the cluster serves, as {@link #servedSince} counts it */
    synchronized void ended(ClientOperation op, Outcome outcome, boolean served, long now) {
        lastServed = served ? Math.max(lastServed, op.start) : lastServed;
        switch (outcome) {
            case OK -> acknowledged(op, now);
            case REFUSED -> refused++;
            case UNKNOWN -> unknown++;
        }
    }

    private void acknowledged(ClientOperation op, long now) {
        acknowledged++;
        waited += now - op.start;
        lastAcknowledged = Math.max(lastAcknowledged, op.start);
        if (op.writes()) {
            lastAcknowledgedWrite = Math.max(lastAcknowledgedWrite, op.start);
        }
    }

    synchronized boolean servedSince(long time) {
        return lastServed >= time;
    }

    synchronized ClientReport report() {
        return new ClientReport(client, region, started, acknowledged, refused, unknown, lastAcknowledged,
                lastAcknowledgedWrite, waited, queued);
    }

    synchronized void queued() {
        queued++;
    }

    synchronized void droppedFromQueue() {
        unsent++;
    }

    synchronized long unsent() {
        return unsent;
    }
}
