package dev.longhaul.chaos.mutants;

import java.util.List;
import java.util.Locale;

/** Generates {@code docs/generated/raft-mutants.md}: each planted bug, and the check that catches it. */
final class MutantTable {
    private static final String HEAD = """
            # Raft mutants

            A mutant is a bug planted on purpose, to prove that Longhaul's checks catch it. Each row names a mutant and
            the simulator invariant that the mutant violates. The Seed column gives a fuzzer seed that exposes
            the mutant. The Events column counts the simulated events before the violation.

            The mutants change the Raft core, the node's state machine or the simulated node's request handling. Mutants
            whose names start with `paxos-` change the Paxos node. In the table, "section" and "Figure" refer to the Raft
            paper, and "thesis" refers to Ongaro's dissertation. The invariant `assertion` is one of the node's own checks.

            `mvn verify -Dlong=true` replays every mutant with its listed seed. The mutants are defined in
            `chaos-tests/src/test/resources/mutants`. The following command searches for a seed that exposes each mutant,
            and regenerates this page:

                mvn test -pl chaos-tests -am -Dtest=MutantsSearch -Dmutants.search -Dsurefire.failIfNoSpecifiedTests=false

            | Mutant | Bug | Invariant | Seed | Events |
            | --- | --- | --- | ---: | ---: |
            """;

    private static final String BROKEN_NODES = """

            ## Bugs planted in real nodes

            Each row is a bug planted in a node that runs as a real process. Each row names the trial that must expose the bug, and
            the violation or verdict that the run must report. The Trial column says which faults are injected. It
            holds the name of one fault (as in `-Dfaults`) or the name of a file that lists the faults.

            Each test cluster has three nodes, which all have the bug and use 150-300 ms election timeouts. The clusters
            run in the `three-az` topology, with clients in each zone. The exception is `vote-in-memory-only`, which
            runs in the `single-zone` topology. The bugs are defined in
            `chaos-tests/src/test/resources/broken-nodes`.

            `BrokenNodesIT` and `ForgottenVoteIT` run every trial in the table. `.ci/full node` runs both tests.
            Some bugs appear only with the right timing, so the tests repeat a trial that misses the planted bug.
            Every trial must also pass on nodes without the bug.

            | Node | Bug | Trial | Expected result |
            | --- | --- | --- | --- |
            """;

    private MutantTable() {
    }

    static String of(List<Mutant> mutants, List<BrokenNode> nodes) {
        StringBuilder text = new StringBuilder(HEAD);
        for (Mutant mutant : mutants) {
            text.append("| ").append(mutant.name()).append(" | ").append(mutant.what()).append(" | ")
                    .append(mutant.caught()
                            .map(c -> c.invariant() + " | " + c.seed() + " | " + c.events())
                            .orElse("not caught | | "))
                    .append(" |\n");
        }
        text.append(BROKEN_NODES);
        for (BrokenNode node : nodes) {
            text.append("| ").append(node.name()).append(" | ").append(node.what()).append(" | ")
                    .append(node.trial().orElse("scripted in `ForgottenVoteIT`")).append(" | ")
                    .append(result(node)).append(" |\n");
        }
        return text.toString();
    }

    private static String result(BrokenNode node) {
        return switch (node.verdict()) {
            case "FAIL" -> "verdict Fail";
            case "SAME_TERM_LEADERS" -> "two leaders in one term";
            default -> node.verdict().toLowerCase(Locale.ROOT).replace('_', ' ');
        };
    }
}
