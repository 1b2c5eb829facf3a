package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.tool.diagnosis.Fact;
import dev.longhaul.results.figure.statistics.Numbers;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.stream.Collectors;

/** Words the facts near a period without a cause. */
final class FactText {
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss").withZone(ZoneOffset.UTC);

    private FactText() {
    }

    static String of(List<Fact> facts) {
        return facts.stream().map(fact -> CLOCK.format(Instant.EPOCH.plusNanos(fact.time())) + " " + fact.node() + " "
                + predicate(fact)).collect(Collectors.joining("; "));
    }

    private static String predicate(Fact fact) {
        String length = Numbers.duration(fact.length());
        return switch (fact.what()) {
            case SILENT -> "logged no progress for " + length;
            case WRITE_FAILED -> "could not write to its disk";
            case SLOW_SYNC -> "had an fsync of " + length;
            case LATE_HEARTBEAT -> "sent a heartbeat " + length + " late";
            case LOG_ENDED -> "logged its last line";
            case STOPPING -> "began to stop";
            case STARTED -> "started";
            case TRANSFER -> "began to hand over";
            case QUORUM_LOST -> "lost its quorum";
            case NO_CONTACT -> "missed a follower for " + length;
            case DCS_ERROR -> "had a failed request to the DCS";
            case LOCK_LOST -> "could not renew its lock";
            case PEER_DOWN -> "could not reach another node";
            case DEPOSED -> "got a reply with a higher term";
            case STEPPED_DOWN -> "stepped down";
            case LEADER_LOST -> "was without a leader";
        };
    }
}
