package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.client.probe.Probes;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.ProbeText;
import dev.longhaul.results.record.Probe;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names the probes that have just failed, so that a long wait says why. A probe's reason has no text of a response. */
final class FailingRequests {
    private static final long MIN_WINDOW = 5 * Trials.SECOND;

    private FailingRequests() {
    }

    /** Describes the latest failures of running probes. Any thread may call it. */
    static String of(Probes probes, Probes.Plan plan, long now, List<String> sites) {
        // The window holds at least one probe of each kind.
        long from = now - Math.max(MIN_WINDOW, Probe.CYCLE * plan.interval());
        long sent = from - plan.timeout();
        return text(Stream.concat(probes.since(sent).stream(), probes.occasionalSince(sent).stream()), from, sites);
    }

    /** Returns "writes and reads from eu-west-1 (timeout)", or nothing if no probe has failed since {@code from}. */
    static String text(Stream<Probe> probes, long from, List<String> sites) {
        Map<String, List<Probe>> failuresByKind = probes
                .filter(probe -> probe.result() == Probe.Result.FAILED && probe.end() != Probes.OPEN)
                .filter(probe -> probe.end() >= from)
                .collect(Collectors.groupingBy(probe -> ProbeText.requests(probe.kind()), TreeMap::new,
                        Collectors.toList()));
        Map<String, List<String>> kindsByDetail = new LinkedHashMap<>();
        failuresByKind.forEach((kind, failures) -> kindsByDetail
                .computeIfAbsent(detail(failures, sites), _ -> new ArrayList<>()).add(kind));
        return kindsByDetail.entrySet().stream().map(same -> Words.list(same.getValue()) + same.getKey())
                .collect(Collectors.joining("; "));
    }

    private static String detail(List<Probe> failures, List<String> sites) {
        List<String> hit = failures.stream().map(Probe::client).distinct().sorted().toList();
        String where = hit.size() > 1 && hit.containsAll(sites) ? "every site" : Words.list(hit);
        Map<String, Long> reasons = failures.stream()
                .collect(Collectors.groupingBy(Probe::reason, TreeMap::new, Collectors.counting()));
        String commonest = Collections.max(reasons.entrySet(), Map.Entry.comparingByValue()).getKey();
        boolean http = commonest.matches("[1-5]\\d\\d( .*)?");
        return " from " + where + " (" + (http ? "HTTP " : "") + commonest + ")";
    }
}
