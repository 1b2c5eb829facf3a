package dev.longhaul.results.figure.run;

import dev.longhaul.results.figure.run.MeasuredLinks.Pair;
import dev.longhaul.results.figure.trial.TrialError;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunEvent.RoleChanged;
import dev.longhaul.results.record.RunEvent.TermChanged;
import dev.longhaul.results.record.TrialRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How long nodes took to make a vote durable, as their own stamps tell: a candidate's request reaches the first voter when the candidate's vote is
 * on its disk and the request has come over the link; the candidate leads when the voter's vote is on its disk and the answer has come back. What a
 * node does beside writing is in it.
 */
public final class MeasuredSyncs {
    /** The jitter of longer round trips would count as the disk's, ns. */
    private static final long NEAR = 5_000_000;
    /** Fewer tell no distribution. */
    private static final int LEAST = 20;
    private static final int MOST = 201;
    /** The rest were pauses of the machine, which are told apart in what is measured, too. */
    private static final double KEPT = 0.99;
    /** In larger clusters one voter does not decide, and who of the others did is not known. */
    private static final int PAIRS_OF_THREE = 3;

    private final Map<String, Map<Pair, Long>> roundTrips = new HashMap<>();
    private final Map<String, Campaign> campaigns = new HashMap<>();
    private final List<Long> syncs = new ArrayList<>();

    /** Somebody stands for a term. */
    private static final class Campaign {
        final RoleChanged candidacy;
        TermChanged heard;
        boolean contested;

        Campaign(RoleChanged candidacy) {
            this.candidacy = candidacy;
        }
    }

    private MeasuredSyncs(List<TrialRecord> trials) {
        Map<String, Map<Pair, Long>> worlds = new HashMap<>();
        for (TrialRecord trial : trials) {
            roundTrips.put(trial.cluster(), worlds.computeIfAbsent(trial.cell().world(),
                    world -> MeasuredLinks.roundTrips(trials, world)));
        }
    }

    /**
     * Of real trials; what nodes did in one that does not count was late for other reasons than a disk.
     *
     * @param trials of a run
     * @param events of the same run
     * @return ns, ascending: at most 201 quantiles, evenly apart from the least to the p99; empty where fewer than 20 were seen
     */
    public static List<Long> of(List<TrialRecord> trials, List<RunEvent> events) {
        MeasuredSyncs measured = new MeasuredSyncs(trials);
        Set<String> spoilt = trials.stream()
                .filter(trial -> !trial.valid() || TrialError.of(trial, Optional.empty(), 0).links() > 0)
                .map(TrialRecord::trial)
                .collect(Collectors.toSet());
        events.stream().filter(event -> !spoilt.contains(event.trial())).sorted(Comparator.comparingLong(RunEvent::t))
                .forEach(measured::accept);
        List<Long> sorted = measured.syncs.stream().sorted().limit((long) Math.ceil(KEPT * measured.syncs.size()))
                .toList();
        if (sorted.size() <= MOST) {
            return sorted.size() < LEAST ? List.of() : sorted;
        }
        List<Long> quantiles = new ArrayList<>();
        for (int i = 0; i < MOST; i++) {
            quantiles.add(sorted.get((int) Math.round(i * (sorted.size() - 1.0) / (MOST - 1))));
        }
        return quantiles;
    }

    private void accept(RunEvent event) {
        Campaign campaign = campaigns.get(event.cluster());
        if (event instanceof RoleChanged changed && changed.role() == Role.Candidate) {
            if (campaign != null && campaign.candidacy.term() == changed.term()) {
                campaign.contested = true;
            } else {
                campaigns.put(event.cluster(), new Campaign(changed));
            }
        } else if (campaign == null) {
            return;
        } else if (event instanceof TermChanged raised && raised.term() == campaign.candidacy.term()
                && raised.node() != campaign.candidacy.node() && campaign.heard == null) {
            campaign.heard = raised;
        } else if (event instanceof RoleChanged changed && changed.role() == Role.Leader) {
            campaigns.remove(event.cluster());
            if (changed.node() == campaign.candidacy.node() && campaign.heard != null && !campaign.contested) {
                elected(campaign, changed);
            }
        }
    }

    private void elected(Campaign campaign, RoleChanged leader) {
        Map<Pair, Long> links = roundTrips.getOrDefault(leader.cluster(), Map.of());
        int voter = campaign.heard.node();
        Long roundTrip = links.get(new Pair(Math.min(voter, leader.node()), Math.max(voter, leader.node())));
        if (roundTrip == null || roundTrip > NEAR || links.size() > PAIRS_OF_THREE) {
            return;
        }
        syncs.add(Math.max(0, campaign.heard.t() - campaign.candidacy.t() - roundTrip / 2));
        syncs.add(Math.max(0, leader.t() - campaign.heard.t() - roundTrip / 2));
    }
}
