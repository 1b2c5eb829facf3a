package dev.longhaul.results.page.text;

import dev.longhaul.results.figure.cause.Phase;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.cure.SettingCure;
import dev.longhaul.results.verdict.Cure;
import dev.longhaul.results.verdict.Cure.Change;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The words for a cure, which the findings, the decision page and {@code advise} share. */
public final class CureText {
    private CureText() {
    }

    /** Returns the changes in one phrase without a period, for a table. */
    public static String brief(Cure cure) {
        if (cure.changes().isEmpty()) {
            return "None known";
        }
        List<String> changes = cure.changes().stream().map(CureText::action).distinct().toList();
        return Words.sentence(String.join(", and ", changes));
    }

    /** Returns the sentences of a finding: what to change and its price, or why nothing is proposed. */
    public static String whole(Cure cure) {
        List<String> sentences = new ArrayList<>(cure.changes().stream().map(CureText::instruction).toList());
        if (!cure.changes().isEmpty()) {
            sentences.add("Price: " + price(cure));
        }
        cure.stubborn().forEach(phase -> sentences.add(stubborn(phase)));
        if (sentences.isEmpty()) {
            return "Longhaul knows no cure. Read the nodes’ logs of the trial.";
        }
        return sentences.stream().distinct().collect(Collectors.joining(" "));
    }

    private static String stubborn(Phase phase) {
        String wait = switch (phase.cause()) {
            case ELECTION -> "the failover of " + layer(phase.process());
            case LEASE -> "the repeated elections";
            case REPLICA -> "the wait for the replica";
            case STALE_ROUTE -> "the switch to the new leader";
            default -> "the unexplained part of the outage";
        };
        return "No setting that Longhaul knows shortens " + wait + " enough for the RTO. Ask the vendor.";
    }

    /** Returns a sentence if {@code advise} recommends other timeouts for a study's candidate. */
    public static Optional<String> advice(Facts facts, Cell cell) {
        Map<String, String> advised = facts.header().cures(cell).advised();
        return advised.isEmpty() ? Optional.empty() : Optional.of(advice(advised));
    }

    public static String advice(Map<String, String> advised) {
        return "For these sites, Longhaul recommends "
                + Words.list(advised.entrySet().stream().map(one -> one.getKey() + " = " + one.getValue()).toList())
                + " instead of the tested timeouts.";
    }

    /** Returns a sentence for each change. */
    public static String price(Cure cure) {
        return cure.changes().stream().map(CureText::price).distinct().collect(Collectors.joining(" "));
    }

    /** Returns "Set wal_sender_timeout to 5s (now 60s)." */
    public static String instruction(SettingCure cure) {
        return "Set " + Words.list(cure.settings().entrySet().stream()
                .map(one -> one.getKey() + " to " + one.getValue() + " (now " + cure.current().get(one.getKey()) + ")")
                .toList()) + ".";
    }

    private static String instruction(Change change) {
        return switch (change) {
            case Cure.Settings settings -> instruction(settings.cure());
            case Cure.Sites sites -> Words.sentence(action(sites)) + ".";
            case Cure.General general -> Words.sentence(action(general)) + example(general.phase()) + ".";
        };
    }

    private static String action(Change change) {
        return switch (change) {
            case Cure.Settings settings -> "set " + Words.list(settings.cure().settings().entrySet().stream()
                    .map(one -> one.getKey() + " to " + one.getValue()).toList());
            case Cure.Sites sites -> "run " + layer(sites.process()) + " in " + places(sites.sites());
            case Cure.General general -> usual(general.phase());
        };
    }

    private static String layer(String process) {
        return process.isEmpty() ? "the nodes" : CauseText.role(process);
    }

    private static String places(List<String> sites) {
        return Words.list(sites.stream().distinct().map(site -> {
            int count = Collections.frequency(sites, site);
            return count == 1 ? site : site + " (" + count + ")";
        }).toList());
    }

    private static String usual(Phase phase) {
        String layer = layer(phase.process());
        return switch (phase.cause()) {
            case LAYOUT -> "spread " + layer + " over more sites";
            case ELECTION -> "shorten the failure detection of " + layer;
            case LEASE -> "lengthen the timeouts of " + layer;
            case REPLICA -> "stop commits from waiting for one replica";
            case ROUTING -> "give the clients a second path to the leader";
            case STALE_ROUTE -> "shorten the health checks";
            case OVERLOAD -> "add capacity, or keep the leader near its storage";
            case OPERATOR -> "automate the operator’s step";
            case UNKNOWN -> throw new IllegalArgumentException("an unknown cause has no cure");
        };
    }

    private static String example(Phase phase) {
        return switch (phase.cause()) {
            case LAYOUT -> ": voters need three sites, and any other process a replica in a second one";
            case ELECTION -> ", such as its election timeout or its lease";
            case LEASE -> ", until the leader’s lease is well above the RTT to a quorum";
            case REPLICA -> ": drop a silent replica sooner, as PostgreSQL’s wal_sender_timeout does, or commit on any"
                    + " one of several";
            case ROUTING -> ": all endpoints in each client, and a node in a third site that forwards requests";
            case STALE_ROUTE -> " of the load balancer, such as HAProxy’s inter, fall and rise, and close the"
                    + " connections to a server that fails them";
            case OPERATOR -> ", as auto-unseal or an automatic failover does";
            case OVERLOAD, UNKNOWN -> "";
        };
    }

    private static String price(Change change) {
        return switch (change) {
            case Cure.Settings settings -> settings.cure().price();
            case Cure.Sites sites when sites.added().isEmpty() -> "A quorum of " + layer(sites.process())
                    + " then spans two sites.";
            case Cure.Sites sites -> "More machines are needed in " + Words.list(sites.added())
                    + ", with the same protection as in the other sites.";
            case Cure.General general -> usualPrice(general.phase());
        };
    }

    private static String usualPrice(Phase phase) {
        return switch (phase.cause()) {
            case LAYOUT -> "More sites hold the data, and commits cross a link.";
            case ELECTION -> "Shorter network outages cause a failover.";
            case LEASE -> "Every failover takes longer.";
            case REPLICA -> "A dropped replica lacks the latest commits, and more replicas need more sites.";
            case ROUTING -> "Requests can pass through another site.";
            case STALE_ROUTE -> "A brief stall takes a healthy server out of service.";
            case OVERLOAD -> "It needs more hardware, or a move of the leader after each failover.";
            case OPERATOR -> "The automation becomes a dependency, and can act by mistake.";
            case UNKNOWN -> "";
        };
    }
}
