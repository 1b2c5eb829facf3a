package dev.longhaul.reference;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** "Logins" in probes.md. */
final class Logins {
    private static final int FEWEST_OF_A_ROUTE = 3;
    private static final long AFTER_HEAL = 30 * Cluster.SECOND;
    /** Fewer failures in a row may be background errors. */
    private static final int CERTAIN_OUTAGE = 5;

    private Logins() {
    }

    /** Returns the latencies of each pair of client region and leader, from the time before each fault. */
    static List<Values> latencies(List<Cluster> clusters) {
        Map<List<Object>, List<Value>> routes = new HashMap<>();
        for (Cluster cluster : clusters) {
            for (Line trial : cluster.trials()) {
                for (Line login : withoutFault(cluster, trial)) {
                    routes.computeIfAbsent(List.of(login.text("client"), trial.number("leader")),
                            _ -> new ArrayList<>()).add(Value.exactly(login.end() - login.t()));
                }
            }
        }
        return routes.values().stream().filter(all -> all.size() >= FEWEST_OF_A_ROUTE).map(Values::new).toList();
    }

    private static List<Line> withoutFault(Cluster cluster, Line trial) {
        boolean steady = trial.is("kind", "quiet");
        boolean failover = trial.is("kind", "kill", "cut_off", "region_loss", "role_fault") && trial.phase("warm") > 0;
        if (!trial.flag("valid") || !steady && !failover) {
            return List.of();
        }
        long from = trial.phase(steady ? "from" : "warm");
        long to = steady ? trial.phase("to") : cluster.fault(trial).map(Line::t).orElse(from);
        return cluster.probes().stream().filter(probe -> probe.is("kind", "login", "load_login") && probe.ok())
                .filter(login -> login.number("node") >= 0 && login.is("trial", trial.text("trial")))
                .filter(login -> login.t() >= from && login.t() < to).toList();
    }

    /** Returns the bounds of a cluster's longest login outage. */
    static Value downtime(Cluster cluster) {
        Value longest = Value.exactly(0);
        for (Line trial : cluster.trials()) {
            Map<String, List<Line>> regions = cluster.probes().stream().filter(probe -> probe.is("kind", "login"))
                    .filter(login -> login.t() >= trial.t() && login.t() <= trial.phase("end") + AFTER_HEAL)
                    .collect(Collectors.groupingBy(probe -> probe.text("client")));
            for (List<Line> logins : regions.values()) {
                longest = longest.max(Value.between(proven(cluster, trial, logins), possible(trial, logins)));
            }
        }
        return longest;
    }

    /** At most, an outage lasted from the login before the first slow or failed one to that after the last. */
    private static long possible(Line trial, List<Line> logins) {
        List<Line> troubled = logins.stream().filter(login -> !login.ok() || login.end() - login.t() > Cluster.SECOND)
                .toList();
        if (troubled.isEmpty()) {
            return Cluster.SECOND;
        }
        int before = logins.indexOf(troubled.getFirst()) - 1;
        int after = logins.indexOf(troubled.getLast()) + 1;
        long from = before < 0 ? trial.t() : logins.get(before).t();
        long to = after == logins.size() ? trial.phase("end") + AFTER_HEAL : logins.get(after).end();
        return to - from;
    }

    /** Returns the longest run of logins that failed during a fault, while their region was not isolated. */
    private static long proven(Cluster cluster, Line trial, List<Line> logins) {
        Line fault = cluster.fault(trial).orElse(null);
        if (fault == null || !trial.flag("valid") || cluster.isolates(fault, logins.getFirst().text("client"))) {
            return 0;
        }
        long longest = 0;
        List<Line> run = new ArrayList<>();
        for (Line login : logins.stream().dropWhile(login -> !login.ok()).toList()) {
            if (login.is("result", "failed") && login.t() >= fault.number("in_effect")
                    && login.t() < trial.phase("to")) {
                run.add(login);
            } else {
                run.clear();
            }
            // The first and the last failure may belong to a shorter outage of all requests.
            if (run.size() >= CERTAIN_OUTAGE) {
                longest = Math.max(longest, run.get(run.size() - 2).t() - run.get(1).t());
            }
        }
        return longest;
    }
}
