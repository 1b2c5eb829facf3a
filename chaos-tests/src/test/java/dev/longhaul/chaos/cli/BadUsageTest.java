package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BadUsageTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {"fuzz --seeds many | 'many' is not a whole number",
            "run --regoins us-eu-ap | '--regions'?", "run --topolgy=us-eu-ap | '--topology'?",
            "run --regions | --regions needs a value", "run --regions --verbose | --regions needs a value",
            "recheck DIR --regions us-eu-ap | unknown option --regions", "doctor extra | unexpected argument 'extra'"})
    void aMistakeTakesOneLineAndPointsToTheHelpOfItsCommand(String arguments, String mistake) {
        List<String> lines = errors(arguments.split(" "));

        assertThat(lines).hasSize(2);
        assertThat(lines.get(0)).startsWith("longhaul: ").contains(mistake);
        assertThat(lines.get(1)).contains("'longhaul " + arguments.split(" ")[0] + " --help'");
    }

    @Test
    void anUnknownCommandGetsASuggestion() {
        assertThat(errors("topologis").get(0)).contains("unknown command 'topologis'", "'topologies'?");
    }

    @Test
    void noCommandShowsTheCommands() {
        assertThat(errors()).contains("Start here:");
    }

    static List<String> errors(String... arguments) {
        StringWriter errors = new StringWriter();
        assertThat(Main.line().setErr(new PrintWriter(errors, true)).execute(arguments)).isEqualTo(2);
        return errors.toString().lines().toList();
    }
}
