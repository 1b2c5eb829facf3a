package dev.longhaul.results.record;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ReasonTest {
    @Test
    void theOwnWordsEndBeforeTheFirstQuotation() {
        Reason reason = Reason.own("n0 exited: ").quoting("bad token").then(Reason.own(" within 5 s"));
        assertThat(reason).isEqualTo(new Reason("n0 exited: bad token within 5 s", "n0 exited"));
        assertThat(Reason.own("n0 exited.").quoting("")).isEqualTo(Reason.own("n0 exited."));
    }

    @Test
    void theMessageOfAnUnknownExceptionHasNoOwnWords() {
        assertThat(Reason.of(new IllegalStateException("no time left"))).isEqualTo(new Reason("no time left", ""));
        assertThat(Reason.of(new IllegalStateException()).ownWords()).isEmpty();
    }

    @Test
    void noWayOfJoiningMovesAQuotationIntoTheOwnWords() {
        Random random = new Random(1);
        for (int round = 0; round < 500; round++) {
            List<Reason> parts = new ArrayList<>();
            random.ints(1 + random.nextInt(6), 0, 3).forEach(
                    kind -> parts.add(List.of(Reason.NONE, Reason.own("ours: "), Reason.quoted("theirs")).get(kind)));
            int cut = random.nextInt(parts.size());
            Reason joined = Reason.join("; ", parts.subList(0, cut))
                    .then(Reason.join(", ", parts.subList(cut, parts.size())));

            assertThat(joined.ownWords()).doesNotContain("theirs");
            assertThat(joined.text()).startsWith(joined.ownWords());
            assertThat(joined.quotes()).isEqualTo(parts.stream().anyMatch(Reason::quotes));
        }
    }
}
