package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.container.Ran;
import dev.longhaul.chaos.product.descriptor.DescriptorFailure;
import dev.longhaul.chaos.product.request.ClusterNames;
import dev.longhaul.chaos.product.tuning.ProductSettings.Choice;
import dev.longhaul.chaos.product.tuning.SettingPlace;
import dev.longhaul.results.record.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Finds the settings of a new cluster that have not taken effect, in the logs and with each {@code check} command. */
final class SettingChecks {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final ClusterNames names;
    private final List<Choice> written;
    private volatile Optional<Reason> rejection = Optional.empty();
    private volatile boolean confirmed;

    SettingChecks(ClusterNames names) {
        this.names = names;
        written = names.system().settings().written();
    }

    /** Takes the log lines of a process. */
    Consumer<String> log(int process) {
        String kind = names.kind(process).name();
        List<Choice> own = written.stream().filter(choice -> choice.place().process().equals(kind)).toList();
        return line -> {
            if (!confirmed && rejection.isEmpty()) {
                own.stream().filter(choice -> rejects(line, choice)).findFirst().ifPresent(this::reject);
            }
        };
    }

    private static boolean rejects(String line, Choice choice) {
        Optional<Pattern> rejects = choice.place().list().rejects();
        if (rejects.isEmpty() || !rejects.get().matcher(line).find()) {
            return false;
        }
        // Products name only the last part of a path.
        String word = choice.setting().name().replaceFirst(".*[. ]", "");
        return Pattern.compile("(?<!\\w)" + Pattern.quote(word) + "(?![\\w-])").matcher(line).find();
    }

    private void reject(Choice choice) {
        rejection = Optional.of(Reason.own(choice.place().name() + " does not accept the setting "
                + choice.setting().name() + " = " + choice.setting().value() + ". Check its name and its value"));
    }

    /** Names a setting that a process has rejected in its log. */
    Optional<Reason> rejection() {
        return rejection;
    }

    /** @throws DescriptorFailure unless the settings are in effect, as far as the products can tell */
    void confirm() throws InterruptedException {
        for (SettingPlace place : written.stream().map(Choice::place).distinct().toList()) {
            if (rejection.isEmpty() && !place.list().check().isEmpty()) {
                check(place);
            }
        }
        if (rejection.isPresent()) {
            throw new DescriptorFailure(rejection.get());
        }
        confirmed = true;
    }

    /** All processes of a kind have the same settings, so the first answers for them. */
    private void check(SettingPlace place) throws InterruptedException {
        List<String> command = new ArrayList<>();
        place.list().check().forEach(word -> command.add(word.replace("${file}", place.file())));
        for (Choice choice : written) {
            if (choice.place().equals(place)) {
                command.addAll(List.of(choice.setting().name(), choice.setting().value()));
            }
        }
        int process = IntStream.range(0, names.size()).filter(one -> names.kind(one).name().equals(place.process()))
                .findFirst().orElseThrow();
        Ran ran = names.ground().run(process, command, TIMEOUT);
        if (!ran.good()) {
            throw new DescriptorFailure(Reason.own("the settings of " + place.name() + " are not confirmed")
                    .quoting(": the check " + DescribedStep.told(ran, names)));
        }
    }
}
