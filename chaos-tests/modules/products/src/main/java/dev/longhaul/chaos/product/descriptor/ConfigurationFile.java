package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.chaos.product.tuning.FileKinds;
import dev.longhaul.chaos.product.tuning.Source;
import dev.longhaul.chaos.product.tuning.Tuning;
import dev.longhaul.chaos.product.tuning.TuningReading;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.text.BadFile;
import dev.longhaul.text.Doubts;
import dev.longhaul.text.TextFile;
import dev.longhaul.text.yaml.ProfileException;
import dev.longhaul.text.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A product's own configuration file, which a user passes to a command. Only the names of its settings, numbers and
 * switches leave this class, and nothing connects to an address in it.
 */
public final class ConfigurationFile {
    private static final Pattern PRODUCT_NAME = Pattern.compile("(?i).*\\.(hcl|conf|cfg|env|service|j2|tm?pl|erb)");
    private static final int MAX_UNUSED = 40;

    private final List<Path> files;
    private final TuningReading reading;
    private final Tuning tuning;
    private final List<String> remarks;
    private final boolean project;
    private final Optional<LockServers> lockServers;

    private ConfigurationFile(List<Path> files, TuningReading reading, List<String> remarks, boolean project,
            Optional<LockServers> lockServers) {
        this.lockServers = lockServers;
        this.project = project;
        this.files = List.copyOf(files);
        this.reading = reading;
        tuning = reading.tuning();
        this.remarks = remarks;
        reading.doubts().forEach(Doubts::raise);
        try {
            if (!isRefused()) {
                timeouts();
            }
        } catch (IllegalArgumentException untestable) {
            throw new BadFile(name() + ": " + untestable.getMessage());
        }
    }

    /** @throws BadFile if the file is not a known product's, is malformed, or is a template */
    public static ConfigurationFile read(Path file) {
        return find(file).orElseThrow(() -> isCompose(file)
                ? new BadFile(file + ": this is a Compose file. Run 'longhaul init " + word(file.toString()) + "'.")
                : unknown(file));
    }

    /** Like {@link #read}, for a command that judges only the timing settings. */
    public static ConfigurationFile readTimed(Path file) {
        return read(file).timed();
    }

    private ConfigurationFile timed() {
        if (reading.untimed().isPresent()) {
            throw new BadFile(name() + ": " + reading.untimed().get());
        }
        return this;
    }

    /** Like {@link #read}, but empty for a file that may be one of Longhaul's own. */
    public static Optional<ConfigurationFile> find(Path file) {
        Source source = source(file);
        if (FileKinds.isProject(source)) {
            return Optional.empty();
        }
        List<Tuning> products = TuningFiles.all(List.of(source)).toList();
        if (products.isEmpty() && PRODUCT_NAME.matcher(file.toString()).matches()) {
            throw unknown(file);
        }
        return products.stream().findFirst().map(product -> new ConfigurationFile(List.of(file),
                TuningReading.ofFiles(product, List.of(source)), products.stream().skip(1)
                        .map(other -> "The file also configures " + other.title() + ". To check that part, pass it as"
                                + " a file of its own.")
                        .toList(),
                false, Optional.empty()));
    }

    /** For settings that were read from a project's files. */
    public static ConfigurationFile ofProject(List<Path> files, TuningReading reading, List<String> remarks,
            Optional<LockServers> lockServers) {
        return new ConfigurationFile(files, reading, remarks, true, lockServers).timed();
    }

    public static boolean isCompose(Path file) {
        return FileKinds.isCompose(source(file));
    }

    private static Source source(Path file) {
        return new Source(file.toString(), TextFile.read(file, Yaml.MOST_BYTES));
    }

    /** Returns the error for a file in which Longhaul finds no settings. */
    public static BadFile unknown(Path file) {
        return UnreadFile.error(source(file));
    }

    /** For commands that expect another kind of file, and whose errors could quote a credential from this one. */
    public static void refuse(Path file) {
        if (!Files.isRegularFile(file)) {
            return;
        }
        Source source = ProfileException.told(() -> source(file));
        if (!FileKinds.isProject(source)) {
            TuningFiles.recognize(List.of(source)).ifPresent(tuning -> {
                throw new ProfileException(file + ": this is a configuration file of " + tuning.title() + ". Check it"
                        + " with 'longhaul advise " + word(file.toString()) + "', or test it on real nodes with"
                        + " 'longhaul run " + word(file.toString()) + "'.");
            });
        }
    }

    /** Quotes a text for a shell if it needs that. */
    public static String word(String text) {
        return text.matches("[\\w./][\\w./:,=+-]*") ? text : Template.shellWord(text);
    }

    /** The file, or the first of a Compose project's files. */
    public Path file() {
        return files.get(0);
    }

    /** All files that were read. Only a Compose project has several. */
    public List<Path> files() {
        return files;
    }

    /** What messages call the files. */
    public String name() {
        return files.stream().map(Path::toString).collect(Collectors.joining(" and "));
    }

    /** Whether the file is a Compose file. */
    public boolean isProject() {
        return project;
    }

    /** Empty unless this is a project that also runs the store of the product's lock. */
    public Optional<LockServers> lockServers() {
        return lockServers;
    }

    public TuningReading reading() {
        return reading;
    }

    /** Whether the product does not start with this file. */
    public boolean isRefused() {
        return tuning.refuses(reading.values());
    }

    /** The timeouts that the product has with this file, unless it refuses the file. */
    public Timeouts timeouts() {
        Map<String, Long> values = new LinkedHashMap<>(tuning.effective(reading.values()));
        values.putAll(reading.others().switches());
        return tuning.timeouts(values, List.of());
    }

    /** Each setting, with its place and its default. */
    public List<String> settings() {
        List<String> lines = new ArrayList<>();
        Map<String, Long> timing = reading.untimed().isPresent() ? Map.of() : reading.values();
        timing.forEach((name, value) -> {
            long usual = tuning.defaults().get(name);
            TuningReading.Found found = reading.found().get(name);
            String absent = reading.isUnknown(name)
                    ? " is unknown (assumed: " + value + ")"
                    : " is not set" + (value == 0 ? "" : ", so it is " + value);
            lines.add(found == null
                    ? name + absent
                    : place(found) + ": " + found.text() + " (default: " + usual + ")");
        });
        lines.addAll(reading.others().lines());
        lines.add("Closest system: " + reading.system() + " (" + SystemFiles.load(reading.system()).title() + ")");
        return lines;
    }

    /** Where a setting stands: its line, or for a project its file or service. */
    public String place(TuningReading.Found found) {
        return found.source().equals(file().toString()) ? "line " + found.line() : found.place();
    }

    /** Remarks on the file, whatever its timeouts are. */
    public List<String> remarks() {
        return Stream.of(reading.warnings(), reading.conflicts(), remarks).flatMap(List::stream).toList();
    }

    /** Remarks, assumed values and broken rules. */
    public List<String> warnings() {
        String broken = String.join(" ", tuning.violations(reading.values()));
        return Stream.concat(remarks().stream(), Stream.of(reading.assumption().orElse(""), broken))
                .filter(text -> !text.isEmpty()).toList();
    }

    /** The changes that make the file follow the vendor's rules. */
    public List<String> fixes() {
        Map<String, Long> fixed = tuning.fixed(reading.values());
        fixed.entrySet().removeAll(reading.values().entrySet());
        return reading.changes(fixed);
    }

    /** A sentence that names the settings that Longhaul does not use. */
    public String unused() {
        List<String> names = reading.unused();
        if (names.isEmpty()) {
            return "Longhaul uses nothing else from the file.";
        }
        return "Not used: " + String.join(", ", names.subList(0, Math.min(MAX_UNUSED, names.size())))
                + (names.size() > MAX_UNUSED ? " and " + (names.size() - MAX_UNUSED) + " more" : "")
                + ". Longhaul uses nothing else from the file, and contacts no address in it.";
    }
}
