package dev.longhaul.chaos.cluster.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.regions.LinkId;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HubLinksTest {
    @ParameterizedTest
    @CsvSource({"abc, '', ''", "abc, 0, n0-n3 n3-n0", "aaabc, 012, n0-n5 n1-n5 n2-n5 n5-n0 n5-n1 n5-n2",
            "aaa, 1, n1-n3 n3-n1", "aab, 01, ''", "aa, 0, ''"})
    void onlyTheMinoritySideOfAPartitionLosesTheHub(String regions, String side, String lost) {
        assertThat(
                lost(regions, link -> side.contains("" + link.from().index()) == side.contains("" + link.to().index())))
                .isEqualTo(lost);
    }

    @Test
    void eachDirectionCountsByItself() {
        assertThat(lost("abc", link -> link.to().index() != 0)).isEqualTo("n3-n0");
        assertThat(lost("abc", link -> !link.equals(LinkId.nodes(0, 1)))).isEmpty();
    }

    private static String lost(String regions, Predicate<LinkId> open) {
        return new HubLinks(List.of(regions.split(""))).given(open).entrySet().stream()
                .filter(link -> link.getValue().equals(Impairment.PARTITION)).map(link -> link.getKey().toString())
                .sorted()
                .collect(Collectors.joining(" "));
    }
}
