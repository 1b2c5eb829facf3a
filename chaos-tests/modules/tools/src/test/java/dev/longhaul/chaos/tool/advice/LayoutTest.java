package dev.longhaul.chaos.tool.advice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.input.layout.Failure;
import dev.longhaul.chaos.input.layout.Layout;
import dev.longhaul.chaos.input.layout.Layout.Node;
import dev.longhaul.regions.NodeRole;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LayoutTest {
    /** Reads one word for each of the sites a, b, c, ...: V is a voter, N a non-voter, W a witness, - no node. */
    private static Layout layout(String text) {
        List<String> sites = new ArrayList<>();
        List<Node> nodes = new ArrayList<>();
        for (String word : text.split(" ")) {
            String site = Character.toString('a' + sites.size());
            sites.add(site);
            word.replace("-", "").chars()
                    .forEach(role -> nodes.add(new Node(site, NodeRole.values()["VNW".indexOf(role)])));
        }
        return new Layout(sites, nodes);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            V         | a   | add 1 voter in a second site and add 1 voter in a third site (votes: 1+1+1)
            VVV       | a | move 1 voter from a to a second site and move 1 voter from a to a third site (votes: 1+1+1)
            V V       | a b | add 1 voter in a third site (votes: 1+1+1)
            VV V      | a   | move 1 voter from a to a third site (votes: 1+1+1)
            VV VV     | a b | add 1 voter in a third site (votes: 2+2+1)
            VVV VV    | a   | move 1 voter from a to a third site (votes: 2+2+1)
            VV VV -   | a b | add 1 voter in c (votes: 2+2+1)
            VV V V    | a   | add 1 voter in b (votes: 2+2+1)
            VVV V V   | a   | move 1 voter from a to b (votes: 2+2+1)
            VV VV N   | a b | promote 1 non-voter in c (votes: 2+2+1)
            VVV NNN   | a   | promote 2 non-voters in b and move 1 voter from a to a third site (votes: 2+2+1)
            V W W     | a   | replace 1 witness in b with a voter (votes: 1+1+1)
            """)
    void namesTheCriticalSitesAndTheSmallestFix(String nodes, String critical, String fix) {
        assertThat(layout(nodes).criticalSites()).containsExactly(critical.split(" "));
        assertThat(Proposal.of(layout(nodes)).get(0).text()).isEqualTo(fix);
    }

    @ParameterizedTest
    @CsvSource({"V V V", "VV VV V", "VV VV W", "V V V V", "V V V NNNN -", "VV VV VV"})
    void aSoundLayoutNeedsNoChange(String nodes) {
        LayoutText text = new LayoutText(layout(nodes));

        assertThat(text.reason() + text.manual()).isEmpty();
        assertThat(text.changes()).isEmpty();
    }

    @Test
    void everyProposalSurvivesTheLossOfAnySite() {
        List<String> sites = List.of("-", "V", "W", "N", "VV", "VW", "WW", "VNN", "VVV", "VVVVW");
        int checked = 0;
        for (int code = 0; code < 2000; code++) {
            String text = "V" + sites.get(code % 10) + " " + sites.get(code / 10 % 10) + " "
                    + sites.get(code / 100 % 10)
                    + (code < 1000 ? "" : " W");
            Layout layout = layout(text.replaceAll("( -)+$", ""));
            for (Proposal proposal : Proposal.of(layout)) {
                assertThat(proposal.after().criticalSites()).as(text).isEmpty();
                checked++;
            }
        }
        assertThat(checked).isGreaterThan(1000);
    }

    @Test
    void twoNodesLackAQuorumAndNotProximity() {
        LayoutText text = new LayoutText(layout("V V"));

        assertThat(text.reason()).contains("A quorum needs both votes, whatever the distance", "a third voting node");
        assertThat(text.conditions()).contains("fail independently", "can be a witness");
    }

    @Test
    void inTwoSitesNoNumberOfNodesHelps() {
        LayoutText text = new LayoutText(layout("VVV VV"));

        assertThat(text.reason()).startsWith("Losing a leaves 2 of 5 votes, and a quorum needs 3.")
                .contains("no number of nodes helps");
        assertThat(text.changes().get(1)).startsWith("Fix that moves no node: add ");
        assertThat(text.manual()).contains("by hand");
    }

    @Test
    void aLinkLossLeavesTheSitesThatReachAQuorumAbleToLead() {
        Failure link = Failure.link("a", "b");

        assertThat(layout("VV VV").leaders(link)).isEmpty();
        assertThat(layout("VVV VV").leaders(link)).containsExactly("a");
        assertThat(layout("VV VV W").leaders(link)).containsExactly("a", "b");
        assertThat(layout("V VVV V").leaders(link)).containsExactly("b", "c");
    }
}
