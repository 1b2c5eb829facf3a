package dev.longhaul.chaos.input.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.regions.World;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FaultLineTest {
    private static final Placement PROJECT = new Placement(
            List.of(World.load("us-eu-ap").placed("shop", List.of("1", "1", "2", "2"))),
            List.of(List.of("db1", "lb", "db2", "follower")));

    @TempDir
    private Path folder;

    private static FaultLine parse(String line) {
        return FaultLine.parse(List.of(line.split(" ")), PROJECT);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kill db2                          | fault: kill, target: node 2, for: end
            kill service db2 for=3s           | fault: kill, target: service db2, for: 3s
            pause n3                          | fault: pause, target: node 3, for: end
            pause follower                    | fault: pause, target: node 3, for: end
            restart leader                    | fault: restart, target: leader
            kill-all                          | fault: kill_all, for: end
            partition eu-west-1               | fault: cut_off, target: region eu-west-1, for: end
            partition ap-northeast-1          | fault: cut_off, target: client ap-northeast-1, for: end
            region-loss lb                    | fault: region_loss, target: node 1, for: end
            slow lb delay=200ms links=into    | fault: slow, target: node 1, delay: 200ms, links: into, for: end
            loss between=us-east-1,eu-west-1 rate=5% | fault: loss, between: [us-east-1, eu-west-1], rate: 5%, for: end
            partition from=us-east-1 to=eu-west-1    | fault: cut_off, from: us-east-1, to: eu-west-1, for: end
            """)
    void meansTheSameAsTheStepOfASchedule(String line, String step) throws IOException {
        Path file = Files.writeString(folder.resolve("step.yaml"), "length: 9s\nschedule: [{at: 0s, " + step + "}]");
        Schedule.Step read = ScheduleReader.read(file, Backend.CONTAINERS, PROJECT, Settings.IN_FILES).schedule()
                .steps().get(0);

        assertThat(parse(line)).isEqualTo(new FaultLine(read.fault(), read.lasts()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            kil db1                     | fault: unknown value 'kil'
            kill                        | this fault needs a target
            kill-all db1                | this fault takes no target
            kill db3                    | target: unknown target 'db3'
            kill service db3            | target: no service 'db3' has a region
            kill n4                     | target: no such node
            kill db1 delay=1s           | delay: unknown key
            kill db1 for=1s for=2s      | for: given twice
            slow db1                    | delay: required key is missing
            partition between=us-east-1 | between: expected two sites
            rolling-restart every=1s    | a rolling restart needs a schedule
            """)
    void explainsAMistakeWithoutAPlaceInAFile(String line, String message) {
        assertThatIllegalArgumentException().isThrownBy(() -> parse(line)).withMessageStartingWith(message);
    }

    @Test
    void aServiceMustBeTheSameNodeInEverySystem() {
        Placement two = new Placement(List.of(), List.of(List.of("lb", "a", "b"), List.of("lb", "b")));

        assertThat(two.service("lb")).isEqualTo(Target.node(0));
        assertThatIllegalArgumentException().isThrownBy(() -> two.service("a")).withMessageContaining("same node");
        assertThatIllegalArgumentException().isThrownBy(() -> two.service("b")).withMessageContaining("same node");
        assertThatIllegalArgumentException().isThrownBy(() -> new Placement(List.of(), List.of()).service("lb"))
                .withMessageContaining("only a Compose project");
    }
}
