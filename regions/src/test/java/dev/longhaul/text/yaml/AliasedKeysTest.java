package dev.longhaul.text.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class AliasedKeysTest {
    private static Fields read(String yaml) {
        return Fields.of("f.yaml", "", Yaml.parse("f.yaml", yaml), List.of("world", "fault", "quiet"));
    }

    private static void assertRefused(Executable reading, String part) {
        String message = assertThrows(ProfileException.class, reading).getMessage();
        assertTrue(message.contains(part), message);
    }

    @Test
    void aliasesOfKeysAndValuesAreReadAsTheReleasedNames() {
        Fields fields = read("topology: three-az\nfault: Inbound Partition\nsteady_state: 1");

        assertEquals(List.of("world", "fault", "quiet"), fields.keys());
        assertEquals("three-az", fields.text("world"));
        assertEquals("deaf", fields.word("fault", List.of("cut_off", "deaf")));
    }

    @Test
    void anAliasNeverHidesAValidWord() {
        assertEquals("partition", read("fault: partition").word("fault", List.of("cut_off", "partition")));
    }

    @Test
    void anAliasIsRefusedWhereItsReleasedNameIsNotValid() {
        assertRefused(() -> read("fault: partition").word("fault", List.of("kill")), "'partition'");
        assertRefused(() -> read("quorum: 1"), "quorum");
    }

    @Test
    void oneKeyUnderTwoNamesIsRefused() {
        assertRefused(() -> read("world: a\ntopology: b"), "'topology' and 'world' are two names");
    }

    @Test
    void errorsUseTheSpellingOfTheFileAndSuggestAliases() {
        assertRefused(() -> read("steady-state: x").whole("quiet", 0, 1), "steady-state: ");
        assertRefused(() -> read("topolgy: a"), "'topology'?");
        assertRefused(() -> read("fault: partion").word("fault", List.of("cut_off")), "'partition'?");
    }
}
