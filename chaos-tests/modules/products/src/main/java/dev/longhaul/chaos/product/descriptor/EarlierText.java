package dev.longhaul.chaos.product.descriptor;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Text of the shipped descriptors as released versions had it. A user's {@code change} may quote that text, and stored
 * runs contain the titles.
 */
public final class EarlierText {
    /** Commands and images: the present text, and the released one. */
    private static final List<Map.Entry<String, String>> COMMANDS = List.of(
            Map.entry("[bao, server,", "[/bin/bao, server,"),
            Map.entry(" bao server -config=", " /bin/bao server -config="),
            Map.entry("exec vault server", "exec /bin/vault server"),
            Map.entry("[\"mariadb:10.11\", \"longhaul/galera:10.11\"]", "[\"longhaul/galera:10.11\"]"));
    /** Text that changed for node roles, packet links, clean stops or placement. The released form still works. */
    private static final List<Map.Entry<String, String>> EXTENDED = List.of(
            Map.entry("{ask: SQL select 1, within: 3 min}", "{ask: SQL select 1}"),
            Map.entry("        trap 'kill $!; wait $!; exit' TERM INT\n", ""),
            Map.entry("        trap 'kill -INT $!; wait $!; exit' TERM INT\n", ""),
            Map.entry("        . /prefer.sh\n", ""),
            Map.entry(" \"$@\"", ""),
            Map.entry("    quorum: yes\n", ""),
            Map.entry(
                    "          # Non-default: otherwise only two idle connections are kept, and each new one "
                            + "costs about five RTTs.\n          max_idle_connections = \"64\"\n",
                    ""),
            Map.entry("    # A clean stop would hand leadership to another old node.\n", ""),
            Map.entry("touch /tmp/held; kill -9 $(cat /tmp/server); ", ""),
            Map.entry("            ${timeouts}\n          initdb", "          initdb"),
            Map.entry("50 %}, settings: patroni}", "50 %}}"),
            Map.entry("        initLimit=10\n        syncLimit=5\n        ${timeouts}\n",
                    "        ${timeouts}\n        initLimit=10\n        syncLimit=5\n"),
            Map.entry("        - {status: 200, text: 'no leader|\"isLearner\":\\s*true', is: not_leader,"
                    + " term: /raftTerm}\n", ""),
            Map.entry("    - {status: [400, 5xx], text: not supported for learner, is: not_leader}\n", ""),
            Map.entry("{of: voters, each:", "{of: all, each:"),
            Map.entry("\"${voters}\", /data/non_voters: \"${nonVoters}\"}", "\"${nodes}\"}"),
            Map.entry("${port.election}${role}", "${port.election}"),
            Map.entry("'^(FOLLOWING|OBSERVING)$'", "'^FOLLOWING$'"));
    /** Comments, titles and step names. The longest come first, because one can contain another. */
    private static final Map<String, String> WORDING = readWording();

    private EarlierText() {
    }

    /** The released wording of a shipped title, so that runs of different versions compare equal; else the title. */
    public static String title(String title) {
        return WORDING.getOrDefault(title, title);
    }

    /**
     * The descriptor with released text restored if it then contains the quotation; otherwise unchanged. The wording is
     * tried first, because the released commands do not exist in the official images.
     */
    static String containing(String quotation, String descriptor) {
        List<String> texts = Stream.of(descriptor, restored(descriptor, EXTENDED))
                .flatMap(text -> Stream.of(text, restored(text, WORDING.entrySet()))).toList();
        return Stream.concat(texts.stream(), texts.stream().map(text -> restored(text, COMMANDS)))
                .filter(text -> text.contains(quotation)).findFirst().orElse(descriptor);
    }

    private static String restored(String descriptor, Collection<Map.Entry<String, String>> pieces) {
        String earlier = descriptor;
        for (Map.Entry<String, String> piece : pieces) {
            earlier = earlier.replace(piece.getKey(), piece.getValue());
        }
        return earlier;
    }

    private static Map<String, String> readWording() {
        try (InputStream in = EarlierText.class.getResourceAsStream("earlier-wording.json")) {
            return new ObjectMapper().readValue(in, new TypeReference<LinkedHashMap<String, String>>() {
            });
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
