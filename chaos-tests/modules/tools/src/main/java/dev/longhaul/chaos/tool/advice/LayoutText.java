package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.input.layout.Layout;
import dev.longhaul.results.page.document.Words;
import java.util.ArrayList;
import java.util.List;

/** Says why a layout does not survive the loss of a site, and what to change. */
record LayoutText(Layout layout) {
    /** The OpenBao deployments in which an operator fails over to a second site. */
    static final String MANUAL = "longhaul decision --deployments far-replica,snapshots,replica";

    /** Returns the size of the cluster and of its quorum. */
    String summary() {
        return size() + ", " + quorum();
    }

    String size() {
        return Words.count(layout.nodes().size(), "node", "nodes") + " in "
                + Words.count(layout.sitesWithNodes().size(), "site", "sites");
    }

    String quorum() {
        return "quorum " + layout.quorum() + " of " + Words.count(layout.votes(), "vote", "votes");
    }

    /** Returns the answer on site losses, without a period. */
    String headline() {
        List<String> critical = layout.criticalSites();
        return critical.isEmpty()
                ? "The cluster survives the loss of any one site"
                : "Writes stop if " + String.join(" or ", critical) + " is lost";
    }

    /** Returns why the critical sites stop writes; empty if there is no such site. */
    String reason() {
        List<String> sentences = new ArrayList<>();
        List<String> critical = layout.criticalSites();
        List<String> large = critical.stream().filter(site -> 2 * layout.votes(site) >= layout.votes()).toList();
        if (layout.votes() == 1) {
            sentences.add("The only voter is in " + large.get(0) + ".");
        } else if (layout.votes() == 2) {
            sentences.add("A quorum needs both votes, whatever the distance or the timeouts. The cluster needs a third "
                    + "voting node.");
        } else if (!large.isEmpty()) {
            int votes = layout.votes(large.get(0));
            sentences.add("Losing " + String.join(" or ", large) + " leaves " + (layout.votes() - votes) + " of "
                    + layout.votes() + " votes, and a quorum needs " + layout.quorum() + ".");
        }
        critical.stream().filter(site -> !large.contains(site)).forEach(site -> sentences
                .add("Losing " + site + " leaves a quorum of witnesses, and a witness serves no clients."));
        if (!large.isEmpty() && layout.votes() < layout.nodes().size()) {
            sentences.add("Non-voters do not count.");
        }
        if (!critical.isEmpty() && layout.sitesWithNodes().size() <= 2) {
            sentences.add(layout.sitesWithNodes().size() == 1
                    ? "Surviving the loss of a site takes votes in three sites."
                    : "With only two sites, no number of nodes helps: one site always holds at least half the votes.");
        }
        return String.join(" ", sentences);
    }

    /** Returns the changes after which the cluster survives the loss of any one site, the smallest first. */
    List<String> changes() {
        List<String> texts = new ArrayList<>();
        Proposal.of(layout).forEach(proposal -> texts
                .add((texts.isEmpty() ? "Smallest fix: " : "Fix that moves no node: ") + proposal.text() + "."));
        return texts;
    }

    /** Returns what the site that the changes add must be like; empty if they add none. */
    String conditions() {
        List<Proposal> proposals = Proposal.of(layout);
        String site = proposals.stream().anyMatch(Proposal::needsNewSite)
                ? "A new site must fail independently and have its own link to each other site. Choose a nearby site, "
                        + "because writes may have to wait for the new site during an outage. "
                : "";
        String witness = proposals.stream().limit(1).anyMatch(Proposal::allowsWitness)
                ? "The node in the new site can be a witness, which votes but serves no clients. etcd, OpenBao, Vault "
                        + "and Consul have no witnesses, so they need a full voter there."
                : "";
        return (site + witness).strip();
    }

    /** Returns the sentence that introduces {@link #MANUAL}; empty if the cluster has three sites. */
    String manual() {
        return layout.sitesWithNodes().size() <= 2
                ? "Without a third site, an operator must fail over by hand. Compare such OpenBao deployments:"
                : "";
    }
}
