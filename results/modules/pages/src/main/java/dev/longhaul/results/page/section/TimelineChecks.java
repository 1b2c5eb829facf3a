package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.page.text.LoadText;
import dev.longhaul.results.page.text.OutageText;
import dev.longhaul.results.page.text.TimelineText;
import java.util.List;
import java.util.Optional;

/** The checks for what the probes showed outside the failovers. Their names must never change. */
final class TimelineChecks {
    static final String REJECTED = "rejected-requests";

    private TimelineChecks() {
    }

    /** An outage of 4xx answers may be the file's fault, so this check precedes those that blame the product. */
    static Optional<Check> rejections(Subject subject) {
        OutageText text = new OutageText(subject.facts(), subject.cell());
        return text.longest(any -> true).or(text::rejection)
                .map(any -> check(REJECTED, subject.assessment().figures().disruptions().probed().count(),
                        text.rejection(), "Requests were rejected",
                        "Rule out the file’s requests, the token and the request rate before you ask the vendor."));
    }

    static List<Check> of(Subject subject) {
        TimelineText text = new TimelineText(subject.facts(), subject.cell());
        LoadText load = new LoadText(subject.facts(), subject.cell());
        long trials = subject.assessment().figures().disruptions().probed().count();
        return List.of(
                check("outage-after-heal", trials, text.afterHeal(), "Outage after the heal",
                        "Look in the nodes’ logs for a resync, failback or election when a node rejoins."),
                check("unexplained-outage", trials, text.unexplained(), "Outage without a known cause",
                        "Look in the nodes’ logs for an election, a compaction or a backup at that time."),
                check("spurious-elections",
                        subject.assessment().figures().get(Figures.SPURIOUS_ELECTIONS).measured() ? trials : 0,
                        text.spuriousElections(), "Elections without a fault",
                        "Find the cause in the nodes’ logs, and compare the election timeout with the longest RTT."),
                check("unexpected-exit", trials, text.exit(), "A node exited by itself",
                        "Look in the node’s log for a panic, and in the host’s for the OOM killer."),
                check("degraded-latency", trials, text.degraded(), "Degraded latency",
                        (text.leaderMove().isPresent() ? "Move the leader back" : "Look for a cold cache or a backlog")
                                + ", and allow for this latency in the clients’ timeouts."),
                check("background-errors", trials, text.background(), "Requests fail without a fault",
                        "Check the system’s rate limits and the clients’ timeout, or lower -Dprobe.rate."),
                check("low-capacity", load.conclusive(), load.finding(), "Overloaded",
                        "Keep the leader near its storage, or size the load for the worst region."));
    }

    private static Check check(String name, long trials, Optional<String> evidence, String title, String remedy) {
        return evidence.map(found -> Check.of(name, Math.max(1, trials)).found(title, found, remedy))
                .orElse(Check.of(name, trials));
    }
}
