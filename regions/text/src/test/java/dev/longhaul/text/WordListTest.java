package dev.longhaul.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WordListTest {
    @Test
    void onAndOffHaveOtherNames() {
        assertEquals(List.of("on", "on", "on", "off", "off", "Maybe"),
                Stream.of("On", "Yes", "true", "no", "FALSE", "Maybe").map(WordList::onOrOff).toList());
    }

    @Test
    void listsMayStandInBrackets() {
        assertEquals(List.of("prevote", "checkquorum"), WordList.list("[prevote, checkquorum]"));
        assertEquals(List.of("prevote", "checkquorum"), WordList.list("prevote,checkquorum"));
    }
}
