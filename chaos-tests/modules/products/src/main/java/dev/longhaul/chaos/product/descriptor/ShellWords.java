package dev.longhaul.chaos.product.descriptor;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a command as a POSIX shell does, but runs nothing. Each variable stays in its word, as {@code ${NAME}}. */
final class ShellWords {
    private static final Pattern VARIABLE = Pattern.compile("\\$(?:\\{([^}]*)}|([A-Za-z_]\\w*))");
    /** YAML folds a continued line into a backslash and a space. A bare jq only indents the response. */
    private static final Pattern GAP = Pattern
            .compile("\\s+|\\\\(?:\\s|\\z)|#.*|\\|[\\s\\\\]*jq(?: +-r)?(?: +(['\"]?)\\.\\1)?\\s*\\z");
    private static final Pattern PLACEHOLDER = Pattern.compile("<[\\w .-]+>");

    /** @param line of the command, from 0 */
    record Word(String text, int line) {}

    private final String command;
    private final BiFunction<Integer, String, RuntimeException> error;
    private int at;
    private int line;

    private ShellWords(String command, BiFunction<Integer, String, RuntimeException> error) {
        this.command = command;
        this.error = error;
    }

    /** @param error makes the exception for a line and a message */
    static List<Word> of(String command, BiFunction<Integer, String, RuntimeException> error) {
        ShellWords reader = new ShellWords(command, error);
        List<Word> words = new ArrayList<>();
        while (reader.at < command.length()) {
            if (reader.skip(GAP).isEmpty()) {
                words.add(reader.word());
            }
        }
        return words;
    }

    private char next() {
        line += command.charAt(at) == '\n' ? 1 : 0;
        return command.charAt(at++);
    }

    private Optional<Matcher> skip(Pattern pattern) {
        Matcher found = pattern.matcher(command).region(at, command.length());
        if (!found.lookingAt()) {
            return Optional.empty();
        }
        while (at < found.end()) {
            next();
        }
        return Optional.of(found);
    }

    private Word word() {
        int first = line;
        StringBuilder text = new StringBuilder();
        char quote = 0;
        while (at < command.length() && (quote != 0 || !Character.isWhitespace(command.charAt(at)))) {
            char symbol = command.charAt(at);
            if (quote == 0 ? symbol == '\'' || symbol == '"' : symbol == quote) {
                quote = quote == 0 ? symbol : 0;
                next();
            } else {
                text.append(quote == '\'' ? String.valueOf(next()) : expanded(quote != 0));
            }
        }
        if (quote != 0) {
            throw error.apply(first, "a quote is not closed. Add the closing " + quote + ".");
        }
        return new Word(text.toString(), first);
    }

    private String expanded(boolean quoted) {
        Optional<Matcher> variable = skip(VARIABLE);
        if (variable.isPresent()) {
            return "${" + Objects.requireNonNullElse(variable.get().group(1), variable.get().group(2)) + "}";
        }
        if (command.startsWith("$(", at) || command.charAt(at) == '`') {
            throw error.apply(line, "Longhaul runs no shell, so it cannot substitute a command. Get the value in a"
                    + " setup step with 'keep', and write ${secret.NAME} or ${secret.NAME|base64}.");
        }
        if (!quoted) {
            refuseOperator();
        }
        char symbol = next();
        if (symbol == '\\' && at < command.length() && (!quoted || "$`\"\\\n".indexOf(command.charAt(at)) >= 0)) {
            return String.valueOf(next()).replace("\n", "");
        }
        return String.valueOf(symbol);
    }

    private void refuseOperator() {
        skip(PLACEHOLDER).ifPresent(found -> {
            throw error.apply(line, found.group() + " is a placeholder. Replace it with a value or a variable.");
        });
        String fix = switch (command.charAt(at)) {
            case '|' -> "Remove the pipe, and select a field with 'value' or 'keep', such as /data/token.";
            case '<' -> "Put the input under 'body', and write --data-binary @-.";
            case '>' -> "Remove the redirection. To save a value, use 'keep'.";
            case '&', ';', '(', ')' -> "Put the argument in quotes, or give each command its own step.";
            case '$' -> command.startsWith("$'", at) ? "Use plain quotes instead of $'...'." : "";
            default -> "";
        };
        if (!fix.isEmpty()) {
            throw error.apply(line, "'" + command.charAt(at) + "' needs a shell, and Longhaul runs none. " + fix);
        }
    }
}
