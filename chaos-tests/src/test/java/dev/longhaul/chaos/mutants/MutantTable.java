package dev.longhaul.chaos.mutants;

import java.util.List;
import java.util.Locale;

/** Generates {@code docs/generated/raft-mutants.md}: each planted bug, and the check that catches it. */
final class MutantTable {
    private static final String HEAD = """
            # Raft mutants

            A mutant is a bug planted on purpose, to prove that Longhaul's checks catch it. Each row names a mutant, the simulator
            invariant that it violates, the first fuzzer seed that exposes it, and the number of events until the violation.

            The mutants change the Raft core or the simulated node's request handling. Those named `paxos-` change the Paxos node.
            Sections and figures refer to the Raft paper, and "thesis" to Ongaro's dissertation.

            `mvn verify -Dlong=true` replays every row. The mutants are defined in `chaos-tests/src/test/resources/mutants`. This
            command searches for their seeds and regenerates this page:

                mvn test -pl chaos-tests -am -Dtest=MutantsSearch -Dmutants.search -Dsurefire.failIfNoSpecifiedTests=false

            | Mutant | Bug | Invariant | Seed | Events |
            | --- | --- | --- | ---: | ---: |
            """;

    private static final String BROKEN_NODES = """

            ## Bugs planted in real nodes

            Each row is a bug planted in a node that runs as a real process. The row names the trial that must expose the bug, and
            the violation or verdict that the run must report. A trial is a schedule file or a value of `-Dfaults`.

            Each cluster has three nodes with the bug and 150-300 ms election timeouts, in `three-az` with clients in each zone. Nodes that
            forget their votes run in `single-zone`. The bugs are defined in `chaos-tests/src/test/resources/broken-nodes`.

            `mvn verify -Dlong=true` runs every row in `BrokenNodesIT` and `ForgottenVoteIT`, and repeats trials that depend on
            chance. The same trials must pass on unmodified nodes.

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
            case "UNFIT" -> "verdict Fail";
            case "SAME_TERM_LEADERS" -> "two leaders in one term";
            default -> node.verdict().toLowerCase(Locale.ROOT).replace('_', ' ');
        };
    }
}
