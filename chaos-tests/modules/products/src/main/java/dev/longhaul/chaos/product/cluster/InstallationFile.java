package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.cluster.Installation.Place;
import dev.longhaul.chaos.cluster.Runbook;
import dev.longhaul.chaos.cluster.Runbook.Action;
import dev.longhaul.chaos.container.compose.Digest;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.product.descriptor.Ask;
import dev.longhaul.chaos.product.descriptor.ClientSetup;
import dev.longhaul.chaos.product.descriptor.Operation;
import dev.longhaul.chaos.product.descriptor.Protocol;
import dev.longhaul.chaos.product.descriptor.Redaction;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.chaos.product.descriptor.WrittenSecrets;
import dev.longhaul.results.record.ManualStep.Purpose;
import dev.longhaul.text.UserPaths;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.ProfileException;
import dev.longhaul.text.yaml.Yaml;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads what people write down of a system that already runs. */
public final class InstallationFile {
    private static final int MOST_NODES = 101;
    private static final int MOST_STEPS = 50;
    private static final Pattern ADDRESS = Pattern
            .compile("(?:(?:https?|tcp)://)?([^/:\\s]+|\\[[0-9a-fA-F:]+]):(\\d{1,5})/?");
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");
    private static final List<String> NODE = List.of("name", "region", "address");
    /** Instead of a command line. */
    private static final String BY_HAND = "by hand";
    /** As {@code -Dfaults} calls them. */
    private static final Map<String, FaultKind> KINDS = kinds();

    private final Fields fields;
    private final Path folder;
    private final Function<String, Optional<String>> environment;

    private InstallationFile(Fields fields, Path folder, Function<String, Optional<String>> environment) {
        this.fields = fields;
        this.folder = folder;
        this.environment = environment;
    }

    private static Map<String, FaultKind> kinds() {
        Map<String, FaultKind> kinds = new LinkedHashMap<>();
        kinds.put("kill", FaultKind.KILL);
        kinds.put("cut-off", FaultKind.CUT_OFF);
        kinds.put("region", FaultKind.REGION_LOSS);
        return kinds;
    }

    /** What a fault is called in files and by {@code -Dfaults}. */
    public static String name(FaultKind kind) {
        return KINDS.entrySet().stream().filter(entry -> entry.getValue() == kind).findFirst().orElseThrow().getKey();
    }

    /**
     * Reads a file.
     *
     * @param environment variables that have the secrets
     * @throws ProfileException naming the place, and what would be right
     */
    public static InstalledSystem read(Path file, Function<String, Optional<String>> environment) {
        Fields fields = Fields.of(file.toString(), "", Yaml.read(file),
                List.of("like", "title", "version", "licence", "nodes", Encryption.CERTIFICATE, "secrets",
                        ClientSetup.LOGIN_PROBES, "faults"));
        String name = file.getFileName().toString().replaceFirst("\\.ya?ml$", "");
        return ProfileException
                .told(() -> new InstallationFile(fields, file.toAbsolutePath().getParent(), environment).system(name));
    }

    private InstalledSystem system(String name) {
        WrittenSecrets.in(fields.document()).forEach(Redaction::register);
        String like = fields.text("like");
        SystemDescriptor descriptor = SystemFiles.load(UserPaths.isPath(like)
                ? ProfileException.told(() -> UserPaths.find(like, Optional.of(folder))).toString()
                : like);
        if (!descriptor.sysctls().isEmpty()) {
            throw fields.error("like",
                    "'" + like + "' sets sysctls, which Longhaul cannot apply to an existing cluster."
                            + " Set them on the cluster's hosts, and use a descriptor without them.");
        }
        refuseCommands(like, descriptor);
        Map<String, String> secrets = secrets(descriptor);
        List<Place> nodes = nodes();
        Encryption encryption = new Encryption(fields, folder, fields.list("nodes", 1, MOST_NODES, NODE), nodes,
                descriptor);
        DescribedSystem installed = new DescribedSystem(descriptor.installed(name, fields.text("title"),
                fields.text("version"), fields.has("licence") ? fields.text("licence") : descriptor.licence(),
                encryption.jdbcUrl(), ClientSetup.loginProbes(fields, descriptor.setUp(), false)), List.of());
        return new InstalledSystem(installed, secrets, nodes, runbooks(), encryption,
                Stream.of("nodes", "faults").filter(fields::has).collect(Collectors.toMap(key -> key,
                        key -> Digest.of(fields.value(key)), Digest::concat, TreeMap::new)));
    }

    /** Commands run in Longhaul's containers, and never on the host. */
    private void refuseCommands(String like, SystemDescriptor descriptor) {
        descriptor.operations().values().stream().flatMap(Operation::asks)
                .filter(ask -> ask.protocol().startsProcesses()).map(Ask::method).sorted().findFirst()
                .ifPresent(method -> {
                    throw fields.error("like", method + " does not work with an existing cluster, because commands run"
                            + " in Longhaul's containers. Use a client program, HTTP or SQL in '" + like + "'.");
                });
        if (descriptor.program().isPresent() && descriptor.protocols().stream().anyMatch(Protocol::startsProcesses)) {
            throw fields.error("like", "RUN and EXEC do not work with an existing cluster. Remove the steps and polls"
                    + " that use them from '" + like + "', and prepare the cluster yourself.");
        }
    }

    private List<Place> nodes() {
        List<Place> nodes = new ArrayList<>();
        for (Fields node : fields.list("nodes", 1, MOST_NODES, NODE)) {
            String name = node.has("name") ? node.text("name") : "n" + nodes.size();
            if (!NAME.matcher(name).matches()) {
                throw node.error("name", "a node name may contain only letters, digits, '.', '-' and '_', because it is"
                        + " passed to commands");
            }
            if (nodes.stream().anyMatch(other -> other.name().equals(name))) {
                throw node.error(node.has("name") ? "name" : "address", "duplicate node name '" + name
                        + "'. Give each node a unique name, because commands identify nodes by name.");
            }
            nodes.add(new Place(name, node.text("region"), address(node)));
        }
        return nodes;
    }

    private static InetSocketAddress address(Fields node) {
        String text = node.text("address");
        Matcher address = ADDRESS.matcher(text);
        if (!address.matches() || Integer.parseInt(address.group(2)) > 65_535) {
            throw node.error("address", "invalid address '" + text + "'. Use HOST:PORT, such as 127.0.0.1:8200.");
        }
        InetSocketAddress found = new InetSocketAddress(address.group(1), Integer.parseInt(address.group(2)));
        if (found.isUnresolved()) {
            throw node.error("address", "cannot resolve the host name '" + address.group(1) + "'");
        }
        return found;
    }

    /** Each stands in a variable of the environment, and in no file. */
    private Map<String, String> secrets(SystemDescriptor descriptor) {
        Map<String, String> secrets = new LinkedHashMap<>();
        if (fields.has("secrets")) {
            Fields named = fields.fields("secrets");
            for (String name : named.keys()) {
                String variable = named.text(name);
                secrets.put(name, environment.apply(variable).filter(value -> !value.isBlank()).orElseThrow(
                        () -> named.error(name, "the environment variable " + variable
                                + " is not set. Export it before the run.")));
            }
        }
        descriptor.toldSecrets().stream().filter(name -> !secrets.containsKey(name)).findFirst().ifPresent(missing -> {
            throw fields.error("like", "requests to " + descriptor.name() + " need the secret '" + missing
                    + "'. Specify the environment variable that holds it, as in secrets: {" + missing + ": VARIABLE}");
        });
        return secrets;
    }

    private Map<FaultKind, Runbook> runbooks() {
        Map<FaultKind, Runbook> runbooks = new EnumMap<>(FaultKind.class);
        if (fields.has("faults")) {
            Fields faults = fields.fields("faults", KINDS.keySet().toArray(String[]::new));
            faults.keys().forEach(name -> runbooks.put(KINDS.get(name), runbook(faults, name)));
        }
        return runbooks;
    }

    private Runbook runbook(Fields faults, String name) {
        FaultKind kind = KINDS.get(name);
        Fields fault = faults.fields(name, "begin", "end", "recovery", "return");
        Map<Purpose, List<Action>> actions = new EnumMap<>(Purpose.class);
        actions.put(Purpose.FAULT, List.of(action(fault, "begin", Runbook.words(kind, Purpose.FAULT))));
        actions.put(Purpose.HEALING, List.of(action(fault, "end", Runbook.words(kind, Purpose.HEALING))));
        actions.put(Purpose.RECOVERY, needed(fault, "recovery"));
        actions.put(Purpose.RETURN, needed(fault, "return"));
        return new Runbook(actions);
    }

    private List<Action> needed(Fields fault, String key) {
        return fault.has(key)
                ? fault.list(key, 1, MOST_STEPS, List.of("step", "run")).stream()
                        .map(step -> action(step, "run", step.text("step"))).toList()
                : List.of();
    }

    private Action action(Fields fields, String key, String text) {
        return new Action(text, Optional.of(fields.text(key)).filter(command -> !command.equals(BY_HAND)),
                folder);
    }
}
