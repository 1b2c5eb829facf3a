package dev.longhaul.chaos.product.tuning;

import dev.longhaul.chaos.product.tuning.Dialect.Remark;
import dev.longhaul.chaos.product.tuning.Syntax.Format;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the flags and variables in commands, and the settings that commands write to a file. */
final class Commands {
    private static final Pattern FLAG = Pattern.compile("(?s)--?[A-Za-z][\\w.-]*+(?:=.*)?");
    private static final Pattern ASSIGNMENT = Pattern.compile("(?s)[A-Za-z_]\\w*+\\+?=.*");
    /** A container's variable, in a manifest that is not valid YAML. */
    private static final Pattern NAME_AND_VALUE = Pattern.compile("name: ++[\"']?(\\w++)[\"']? *+\\n *+value: ++(.++)");
    private static final String BEFORE_ASSIGNMENT = "(?i)(?:.*/)?env|export|declare|local|readonly|set|sudo|then|else"
            + "|do|-[ec]?|[{$]|[\\w-]+:";
    private static final String VALUE = "[\"']?(\\$\\{[^}\\n]{0,200}}|[^\\s\"',;}\\]\\\\/|]*+)";

    private final Tuning tuning;
    private final Syntax syntax;
    private final Unwrapper found;

    Commands(Tuning tuning, Unwrapper found) {
        this.tuning = tuning;
        this.found = found;
        syntax = tuning.syntax;
    }

    /** Splits NAME=VALUE. A flag without a value is true. */
    static YamlTree pair(Source word) {
        String[] parts = word.text().split("\\+?=", 2);
        return YamlTree.leaf(parts[0], parts[0] + "=", word.with(parts.length == 1 ? "true" : parts[1]));
    }

    /** Reads a script, a list of words, or a mapping of flags. */
    void read(YamlTree node) {
        List<Source> words = node.children().stream().map(item -> item.key().isEmpty()
                ? item.value()
                : item.value().with(item.key().replaceFirst("^-*", "--") + "=" + item.text())).toList();
        if (words.isEmpty()) {
            script(node.value());
        } else if (words.get(0).text().matches("(?s)(?!-[\\w-]+=).*\\s.*")) {
            words.forEach(this::script);
        } else {
            command(words, node.value(), false);
        }
    }

    void script(Source source) {
        Script.of(source.with(NAME_AND_VALUE.matcher(source.text()).replaceAll("name: $1=$2\n")))
                .ifPresentOrElse(script -> read(script, source), () -> found.remarks
                        .add(Remark.unknown(
                                "The text from line " + source.line(1) + " is too long to read as a script.")));
    }

    private void read(Script script, Source source) {
        boolean branches = script.commands().stream().anyMatch(words -> words.get(0).text().matches("if|case"));
        boolean writes = script.commands().stream().anyMatch(words -> has(words, "(?s)>>?(?!/dev/).*|.*>>.*|tee|sed"));
        int before = found.entries.size();
        script.commands().forEach(words -> command(words, branches ? new Object() : source, writes));
        // Several commands may write the lines of one file.
        found.entries.stream().skip(before).filter(one -> one.key().equals("@document")).skip(1).toList()
                .forEach(found.entries::remove);
        script.documents().forEach(found::text);
    }

    private static boolean has(List<Source> words, String pattern) {
        return words.stream().map(Source::text).anyMatch(Pattern.compile(pattern).asMatchPredicate());
    }

    private void command(List<Source> words, Object scope, boolean writes) {
        Source first = words.get(0);
        boolean prints = has(words.subList(0, Math.min(words.size(), 4)), "echo|printf|sed");
        int before = found.entries.size();
        if (prints && writes) {
            words.stream().skip(1).forEach(word -> found.text(word.part(word.text().replace("\\n", "\n"), word.line(1),
                    !word.text().contains("\\n"))));
        }
        if (prints && writes && found.entries.stream().skip(before).noneMatch(one -> one.key().equals("@document"))
                || syntax.dialect().files().isEmpty() || has(words, "--sentinel")) {
            search(first.with(words.stream().map(Source::text).collect(Collectors.joining(" "))));
        }
        if (first.text().matches("source|\\.")) {
            found.fact("imports", first);
        } else if (first.text().equals("ExecStart=") && words.size() == 1) {
            // A systemd drop-in replaces the command in this way.
            found.entries.removeIf(Entry::isFlag);
            found.fact("partial", first);
        } else if (!prints) {
            arguments(words, scope);
        }
    }

    private void arguments(List<Source> words, Object scope) {
        boolean program = has(words, "(?:.*[/=])?(?:" + syntax.dialect().program() + ")");
        boolean flags = words.stream().anyMatch(word -> isOwn(word.text().replaceFirst("^--?", "--")));
        boolean own = words.get(0).text().startsWith("-") || program || flags;
        // A tool that restores a snapshot takes the server's flags, and a container engine has its own --name.
        own &= !has(words, "restore");
        found.complete |= own && syntax.flags() && program && (flags || words.get(0).text().startsWith("ExecStart="));
        boolean engine = has(words, "(?:.*[/=])?(?:docker|podman)");
        boolean assigns = ASSIGNMENT.matcher(words.get(0).text()).matches() || has(words, BEFORE_ASSIGNMENT);
        for (int index = 0; index < words.size(); index++) {
            Source word = words.get(index);
            String next = index + 1 < words.size() ? words.get(index + 1).text() : "-";
            Images.tag(syntax.dialect(), word.text()).ifPresent(tag -> found.fact("tag", word.with(tag)));
            if (FLAG.matcher(word.text()).matches()) {
                YamlTree flag = pair(word);
                if (index + 1 < words.size() && takesValue(word.text(), next)) {
                    flag = YamlTree.leaf(flag.key(), flag.prefix(), words.get(++index));
                }
                if (own && !(engine && flag.key().equals("--name"))) {
                    flag(flag, scope);
                }
                found.visit(flag.key().replaceFirst("^-+", "--"), flag);
            } else if (word.text().startsWith("Environment=")) {
                variable(pair(pair(word).value()), scope);
            } else if (assigns && ASSIGNMENT.matcher(word.text()).matches()) {
                variable(pair(word), scope);
                if (words.size() == 1) {
                    found.fact("unexported", word.with(pair(word).key()));
                }
            } else if (tuning.isVariable(word.text().replaceFirst(":$", ""))
                    && !words.get(0).text().matches("export|unset|readonly")) {
                // Dockerfiles and job specifications have 'NAME VALUE' and 'NAME = VALUE'.
                String value = next.equals("=") && index + 2 < words.size() ? words.get(index + 2).text() : next;
                variable(pair(word.with(word.text().replace(":", "") + "=" + (value.matches("\\d+") ? value : "$?"))),
                        scope);
            } else if (own && index > 0 && word.text().matches("\\$\\{?(\\w+|@)}?")) {
                found.fact("expansion", word.with(word.text().replaceAll("[{}]", "")));
            } else if (word.text().matches("(?s)-[\\w-]++\\s.*") && !word.text().contains("\n")) {
                arguments(Stream.of(word.text().split("\\s+")).map(word::with).toList(), scope);
            }
        }
    }

    /** As in 'env -i A=1', a short flag may have no value. A password may start with a hyphen. */
    private static boolean takesValue(String flag, String next) {
        return !flag.contains("=") && (flag.matches("-c|.*(?:password|token|secret)")
                || flag.length() > 2 && !next.startsWith("-"));
    }

    private boolean isOwn(String name) {
        return syntax.command().filter(pattern -> pattern.matcher(name.split("=", 2)[0]).find()).isPresent();
    }

    void flag(YamlTree flag, Object scope) {
        String name = flag.key().replaceFirst("^-*", "--");
        found.recognized |= isOwn(name);
        found.entries.add(Entry.of(name, flag.value(), flag.prefix(), scope));
    }

    /** An empty variable counts as unset. */
    void variable(YamlTree variable, Object scope) {
        String name = variable.key();
        found.recognized |= isOwn(name);
        if (!variable.text().isEmpty() && name.matches("\\w+")) {
            Matcher fallback = Pattern.compile("\\$\\{" + name + ":?[-=]\"?(\\w+)\"?}").matcher(variable.text());
            found.entries.add(fallback.matches()
                    ? Entry.of("$" + name, variable.value().with(fallback.group(1)), variable.prefix(), Entry.FALLBACK)
                    : Entry.of("$" + name, variable.value(), variable.prefix(), scope));
            found.visit("$" + name, variable);
        }
    }

    /** Finds settings in a fragment of the product's file that no parser can read, such as an argument of sed. */
    void search(Source text) {
        Format format = syntax.format();
        for (String name : tuning.knobs.keySet()) {
            Pattern.compile("(?<![\\w.${-])" + name + format.separators + VALUE).matcher(text.text()).results()
                    .filter(match -> match.group(1).matches("[\\w$%{<].*")).forEach(match -> {
                        found.recognized |= !format.hasBlocks();
                        found.entries.add(Entry.of(name, text.part(match.group(1), text.lineAt(match.start()), false),
                                format.prefix(name), text).in(syntax.blocks().get(0)));
                    });
        }
    }
}
