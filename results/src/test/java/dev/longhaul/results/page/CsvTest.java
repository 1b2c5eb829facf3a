package dev.longhaul.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.page.document.Csv;
import java.util.List;
import org.junit.jupiter.api.Test;

class CsvTest {
    @Test
    void textsThatLookLikeFormulasStayTexts() {
        assertEquals("'=1+1,'@a,'+b,'-c,\"'=\"\"a\"\",1\"\r\n", Csv.row(List.of("=1+1", "@a", "+b", "-c", "=\"a\",1")));
    }

    @Test
    void numbersAndOtherTextsAreAsTheyAre() {
        assertEquals("-1.5,+3,2e-7,,us-eu-ap,\"a, b\"\r\n",
                Csv.row(List.of("-1.5", "+3", "2e-7", "", "us-eu-ap", "a, b")));
    }
}
