package dev.longhaul.chaos.tuning;

import dev.longhaul.text.BadFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** A text that may configure a product: a file, a command line or a list of variables. It may contain secrets. */
@API(status = API.Status.INTERNAL)
public final class Source {
    private static final Pattern COMMENT = Pattern.compile("(?m)^[ \\t]*+(?://|;).*|(?<!\\S)#.*");
    /** Vault and Consul evaluate go-sockaddr templates, such as {{ GetPrivateIP }}, themselves. */
    private static final Pattern TEMPLATE = Pattern
            .compile("\\{\\{(?!-?\\s*Get[A-Z]).{0,500}?}}|\\{%[-+ ]|<%[-= ]|%\\{~? ?(?:if|for)\\b");
    /** A command that the product passes to a shell may have variables. */
    private static final Pattern VARIABLE = Pattern.compile("(?m)^(?!.{0,80}command\\b).{0,500}?\\$\\{[^}\\n]{1,200}}");

    private final String name;
    private final String text;
    private final String code;

    /** @param name what messages call it */
    public Source(String name, String text) {
        this.name = name;
        this.text = text.replace("\r\n", "\n");
        code = COMMENT.matcher(this.text).replaceAll("");
    }

    /** Returns an environment variable. One that holds a whole document is that document. */
    public static Source variable(String name, String value) {
        return new Source(name, value.matches("(?s).*[{\n].*") && !value.startsWith("${") ? value : name + "=" + value);
    }

    public String name() {
        return name;
    }

    String text() {
        return text;
    }

    /** The text without comments, on the same lines. */
    String code() {
        return code;
    }

    int lineAt(int offsetInCode) {
        return 1 + (int) code.chars().limit(offsetInCode).filter(letter -> letter == '\n').count();
    }

    /**
     * @param shell whether a shell or systemd reads the text, and so resolves {@code ${NAME}}
     * @throws BadFile if the text is a template
     */
    public void refuseTemplate(boolean shell) {
        (shell ? Stream.of(TEMPLATE) : Stream.of(TEMPLATE, VARIABLE))
                .flatMap(pattern -> pattern.matcher(code).results().limit(1)).map(match -> lineAt(match.start()))
                .min(Integer::compare).ifPresent(line -> {
                    throw error(line, "this line has an unresolved template variable. Render the template, and pass"
                            + " the result.");
                });
    }

    BadFile error(int line, String message) {
        return new BadFile(name + ":" + line + ": " + message);
    }
}
