package dev.longhaul.node;

import dev.longhaul.raft.Refusal;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/** A node that asks the cluster to take it in, until it is a member or learns why it cannot be one. */
final class Applicant implements Runnable {
    private static final int PATIENCE_MS = 60_000;
    private static final int MOST_BYTES = 64 << 10;
    private static final int MOST_REDIRECTS = 5;
    private static final int REDIRECT = 307;
    private static final int BAD_REQUEST = 400;
    private static final int SERVER_ERROR = 500;
    private static final long PAUSE_MS = 500;

    private static final int SILENT_TRIES = 20;

    private final NodeConfig config;
    private final Address own;
    private final Remarks remarks;
    private int tries;

    /** @param own where the others reach this node */
    Applicant(NodeConfig config, Address own, Remarks remarks) {
        this.config = config;
        this.own = own;
        this.remarks = remarks;
    }

    @Override
    public void run() {
        URI members = URI.create("http://" + config.join().orElseThrow() + "/members?id=" + config.id() + "&address="
                + own + "&role=" + config.role().text());
        try {
            while (!isAnswered(members, MOST_REDIRECTS)) {
                Thread.sleep(PAUSE_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Whether nothing is left to ask. */
    private boolean isAnswered(URI members, int redirects) {
        try {
            HttpURLConnection connection = (HttpURLConnection) members.toURL().openConnection();
            connection.setConnectTimeout(PATIENCE_MS);
            connection.setReadTimeout(PATIENCE_MS);
            connection.setInstanceFollowRedirects(false);
            connection.setRequestMethod("POST");
            int status = connection.getResponseCode();
            String leader = connection.getHeaderField("Location");
            if (status == REDIRECT && leader != null && redirects > 0) {
                connection.disconnect();
                return isAnswered(URI.create(leader), redirects - 1);
            }
            return status < BAD_REQUEST || isFinal(status, connection);
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether it is no use to ask again after this refusal. One that passes by itself is told only when it lasts. */
    private boolean isFinal(int status, HttpURLConnection connection) throws IOException {
        try (InputStream body = connection.getErrorStream()) {
            String reason = new String(body.readNBytes(MOST_BYTES), StandardCharsets.UTF_8);
            boolean passes = status >= SERVER_ERROR;
            tries++;
            if (!reason.contains(Refusal.MEMBER_ALREADY.text()) && (!passes || tries > SILENT_TRIES)) {
                remarks.say("the cluster has not accepted this node" + (passes ? " yet: " : ": ") + reason);
            }
            return !passes && !reason.contains(Refusal.TOO_SLOW.text());
        }
    }
}
