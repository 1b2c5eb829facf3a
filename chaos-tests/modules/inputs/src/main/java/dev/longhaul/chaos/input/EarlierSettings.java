package dev.longhaul.chaos.input;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.runtime.NodeRuntimes;
import dev.longhaul.results.record.LinkKind;
import dev.longhaul.results.record.Origin;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Makes the links and images of the run in {@code -Dadd} the defaults, because only equal setups can be pooled. They
 * come from the backend's facts, which every release has recorded. A run of further systems takes nothing.
 */
final class EarlierSettings {
    private static final Map<String, Setting<String>> LINK_IMAGES = Map.of("toxiproxy_image", Settings.IMAGE_TOXIPROXY,
            "links_image", Settings.IMAGE_LINKS, "packets_image", Settings.IMAGE_PACKETS);

    private final SettingValues values;
    private final Optional<RunHeader> earlier;

    /** @throws BadChoice if {@code -Dadd} names no readable run */
    EarlierSettings(SettingValues values, List<SystemChoice> systems) {
        this.values = values;
        earlier = continued(values, systems)
                .filter(run -> run.backend().equals(Backend.CONTAINERS)
                        && NodeRuntimes.canRunImages(values.get(Settings.CLUSTER)));
    }

    private static Optional<RunHeader> continued(SettingValues values, List<SystemChoice> systems) {
        return values.find(Settings.ADD).map(EarlierSettings::read)
                .flatMap(run -> Origin.latest(run, systems.stream().map(SystemChoice::name).toList()));
    }

    private static RunHeader read(Path directory) {
        try {
            return RunReader.header(directory);
        } catch (IOException unreadable) {
            throw new BadChoice(Settings.ADD.name(), directory.toString(), unreadable.getMessage());
        }
    }

    /**
     * Keeps the client settings that the earlier run had by default. These defaults depend on the systems of a run, so
     * they could change when trials are added for only some systems.
     */
    static void takeClientDefaults(SettingValues values, List<SystemChoice> systems) {
        continued(values, systems).ifPresent(run -> {
            Map<String, String> defaults = new HashMap<>(TrialSettings.of(run).values());
            defaults.putIfAbsent(Settings.PROBE_RATE.name(), "none");
            defaults.keySet().removeAll(TrialSettings.given(run.command()).keySet());
            if (values.has(Settings.STUDY)) {
                // The rate follows from the study's load, which may have changed.
                defaults.remove(Settings.CLIENT_RATE.name());
            }
            Stream.of(Settings.CLIENT_RATE, Settings.CLIENT_KEYS, Settings.CLIENT_TIMEOUT, Settings.PROBE_RATE)
                    .filter(setting -> defaults.containsKey(setting.name()))
                    .forEach(setting -> values.defaultTo(setting, defaults.get(setting.name())));
        });
    }

    /** Takes the links and their image. Returns the value of {@code -Dlinks}, unless the user gave one. */
    Optional<String> takeLinks() {
        Optional<String> links = earlier.flatMap(LinkKind::of).map(LinkKind::option);
        Optional<String> taken = links.filter(name -> !values.has(Settings.LINKS));
        taken.ifPresent(name -> values.set(Settings.LINKS, name));
        if (links.filter(values.text(Settings.LINKS)::equalsIgnoreCase).isPresent()) {
            LINK_IMAGES.forEach(this::takeImage);
        }
        return taken;
    }

    /** Takes the image of the built-in node, which differs in every build of Longhaul. */
    void takeNodeImage() {
        takeImage("node_image", Settings.IMAGE_NODE);
    }

    /** A fact has the image's name, and then its ID in parentheses. */
    private void takeImage(String fact, Setting<String> setting) {
        earlier.map(run -> run.backendFacts().get(fact)).filter(text -> !values.has(setting))
                .ifPresent(text -> values.set(setting, text.split(" ")[0]));
    }
}
