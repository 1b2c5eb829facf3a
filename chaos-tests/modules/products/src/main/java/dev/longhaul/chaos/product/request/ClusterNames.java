package dev.longhaul.chaos.product.request;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.Ground;
import dev.longhaul.chaos.cluster.SystemUnderTest.Port;
import dev.longhaul.chaos.product.descriptor.Ask;
import dev.longhaul.chaos.product.descriptor.Ask.HttpAsked;
import dev.longhaul.chaos.product.descriptor.ComposeRequests;
import dev.longhaul.chaos.product.descriptor.NodeRoleSetup;
import dev.longhaul.chaos.product.descriptor.ProcessKind;
import dev.longhaul.chaos.product.descriptor.Redaction;
import dev.longhaul.chaos.product.descriptor.SetUpStep;
import dev.longhaul.chaos.product.descriptor.Snapshots;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.Template;
import dev.longhaul.chaos.product.descriptor.TextList;
import dev.longhaul.chaos.product.descriptor.WrittenSecrets;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.text.yaml.Yaml;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What the names in a descriptor's texts stand for in one cluster. Its secrets are made here, and live no longer than this object: they are in no
 * text for people.
 */
public final class ClusterNames {
    /** The ports of a node are 100 apart, and each replacement takes the next one. */
    private static final int MAX_REPLACEMENTS = 99;
    private static final Pattern IPV4 = Pattern.compile("(?<![\\d.])\\d{1,3}(?:\\.\\d{1,3}){3}(?!\\.?\\d)");
    private static final Pattern NODE = Pattern.compile("(?<![A-Za-z0-9.-])n(\\d{1,4})(?![A-Za-z0-9-])");

    private final SystemDescriptor system;
    private final Ground ground;
    private final SetupBranches branches;
    private final String run;
    private final Optional<Timeouts> timeouts;
    private final Map<String, String> settings;
    private final Map<String, String> secrets = new ConcurrentHashMap<>();
    private final Set<String> everKept = ConcurrentHashMap.newKeySet();
    private final Map<Integer, Integer> replacements = new ConcurrentHashMap<>();
    private final Map<String, String> renewed = new ConcurrentHashMap<>();
    private final ServerValues serverValues = new ServerValues();
    private volatile Optional<Boolean> shortLog = Optional.empty();
    private volatile Optional<SetupTrace> trace = Optional.empty();

    /**
     * @param run a name that no other cluster has
     * @param timeouts chosen ones; empty: as the vendor ships it
     */
    public ClusterNames(SystemDescriptor system, Ground ground, String run, Optional<Timeouts> timeouts) {
        this.system = system;
        this.ground = ground;
        this.run = run;
        this.timeouts = timeouts;
        settings = system.settings().variables();
        branches = new SetupBranches(system.setUp());
        SecureRandom random = new SecureRandom();
        system.secrets().forEach((name, length) -> keep(name, DrawnSecret.of(length, random)));
        system.requirements().secrets(variable -> Optional.ofNullable(System.getenv(variable))).forEach(this::keep);
        system.packaging().values().forEach(this::keep);
        system.packaging().secrets().forEach(this::hide);
        system.spots().labeled().forEach(this::hide);
        everKept.addAll(system.spots().secrets());
    }

    /** Returns the same cluster's variables for an edited file. */
    public ClusterNames forFile(SystemDescriptor edited) {
        ClusterNames other = new ClusterNames(edited, ground, run, timeouts);
        other.secrets.putAll(secrets);
        other.replacements.putAll(replacements);
        other.everKept.addAll(everKept);
        other.serverValues.add(serverValues.names());
        return other;
    }

    public ServerValues serverValues() {
        return serverValues;
    }

    /** Fills in a request. See {@link ServerValues#request}. */
    public HttpAsked request(Ask ask, Map<String, String> values) {
        return serverValues.request(ask, values);
    }

    public SetupBranches branches() {
        return branches;
    }

    /** Present while a user follows the setup and the initial checks. */
    public Optional<SetupTrace> trace() {
        return trace;
    }

    public void trace(Optional<SetupTrace> next) {
        trace = next;
    }

    /** Whether such a user has waited long enough for a better response than one with this status. */
    public boolean givesUp(long begun, int status) {
        return trace.filter(shown -> shown.givesUp(System.nanoTime() - begun, status)).isPresent();
    }

    /** A live view of the secrets that repeated logins replace. */
    public Map<String, String> renewed() {
        return Collections.unmodifiableMap(renewed);
    }

    /** The cluster gets a fill, and a shorter log if catch-up trials are planned. Call this before a node starts. */
    public void expectFill(boolean withShortLog) {
        shortLog = Optional.of(withShortLog);
    }

    public boolean isFilled() {
        return shortLog.isPresent();
    }

    /** Returns what the fill adds to the command of a node. */
    public List<Template> fillArguments() {
        return shortLog.map(system.procedures()::arguments).orElse(List.of());
    }

    /** How messages call a process: by its Compose service, or as nodes call each other. */
    public String label(int process) {
        return system.packaging().services().isEmpty() ? node(process) : kind(process).name();
    }

    public SystemDescriptor system() {
        return system;
    }

    public Ground ground() {
        return ground;
    }

    public Optional<Timeouts> timeouts() {
        return timeouts;
    }

    /** The certificate that nodes show clients, and its key. */
    public void keep(NodeCertificate made) {
        secrets.put(Template.CERTIFICATE, made.certificate());
        secrets.put(Template.KEY, made.key());
        hide(made.certificate());
        hide(made.key());
    }

    /** Gives a node a name and peer ports that the cluster has never seen, and returns the name. */
    public String renew(int node) {
        if (replacements.getOrDefault(node, 0) == MAX_REPLACEMENTS) {
            throw new ClusterFailure("a node can be replaced at most " + MAX_REPLACEMENTS + " times. Use fewer steps");
        }
        replacements.merge(node, 1, Integer::sum);
        return identity(node);
    }

    private String identity(int process) {
        return node(process) + (replacements.containsKey(process) ? "_" + (replacements.get(process) + 1) : "");
    }

    /** At the old address, a replacement would also answer for the dead member, and so have two votes. */
    private String moved(int process, Port port, String address) {
        if (!replacements.containsKey(process) || port.forClients() || !port.kinds().isEmpty()) {
            return address;
        }
        int number = address.lastIndexOf(':') + 1;
        return address.substring(0, number) + (Integer.parseInt(address.substring(number)) + replacements.get(process));
    }

    /** How nodes call each other. */
    public static String node(int node) {
        return "n" + node;
    }

    /** The node whose name is in the text, such as an address; -1 if there is none. */
    public static int nodeIn(String text) {
        Matcher name = NODE.matcher(text);
        return name.find() ? Integer.parseInt(name.group(1)) : -1;
    }

    /** The node whose name is in the text, or else the first node whose Template.IP address is; -1 if there is none. */
    public int named(String text) {
        int named = ground.names().orElse(ClusterNames::nodeIn).applyAsInt(text);
        if (named >= 0 || ground.names().isPresent()) {
            return named;
        }
        return IPV4.matcher(text).results().flatMapToInt(address -> IntStream.range(0, ground.size())
                .filter(node -> ground.ip(node).equals(Optional.of(address.group())))).findFirst().orElse(-1);
    }

    /** Remembers a secret that the cluster has told. */
    public void keep(String name, String secret) {
        hide(secret);
        secrets.put(Template.SECRET + name, secret);
        if (SetUpStep.logins(system.setUp()).stream().flatMap(List::stream)
                .anyMatch(step -> step.captures().containsKey(name))) {
            renewed.put(Template.SECRET + name, secret);
        }
    }

    /** Keeps a value out of all output. */
    public void hide(String secret) {
        if (everKept.add(secret)) {
            Redaction.register(secret);
        }
    }

    /** Unlabeled values are hidden only in a product's text, because reports may need one as a name. */
    public void hideWritten(Yaml document) {
        WrittenSecrets.in(document).forEach(this::hide);
        everKept.addAll(WrittenSecrets.possible(document));
    }

    public Set<String> hidden() {
        return Set.copyOf(everKept);
    }

    /** Its secrets, by the names that texts have for them. */
    public Map<String, String> secrets() {
        return Map.copyOf(secrets);
    }

    /** The text, with every secret in it hidden. */
    public String withoutSecrets(String text) {
        return redaction().apply(text);
    }

    /** Hides every secret that the cluster has had so far, including replaced ones. */
    public Redaction redaction() {
        return new Redaction(everKept);
    }

    /** How many processes there are, with those beside the nodes. */
    public int size() {
        return ground.size() + ground.beside().size();
    }

    /** The kind of a process. */
    public ProcessKind kind(int process) {
        if (!system.packaging().services().isEmpty()) {
            return system.processes().get(process);
        }
        return process < ground.size()
                ? system.nodes()
                : system.kind(ground.beside().get(process - ground.size()).kind());
    }

    /** The topology's role for a node. */
    public NodeRole role(int node) {
        return ground.role(node);
    }

    /** The node that setup requests go to. */
    public int firstVoter() {
        return ground.nodesWith(NodeRole.VOTER).get(0);
    }

    /** What the role of a process adds to it; nothing for a supporting process, or where all nodes are voters. */
    public NodeRoleSetup roleSetup(int process) {
        return process >= ground.size() || ground.nodesWith(NodeRole.VOTER).size() == ground.size()
                ? NodeRoleSetup.NONE
                : system.nodeRoles().getOrDefault(ground.role(process), NodeRoleSetup.NONE);
    }

    /** What names stand for at a process. */
    public Map<String, String> of(int process) {
        Map<String, String> values = seen(process, process);
        values.putAll(lists(process));
        values.putAll(settings);
        values.put(ComposeRequests.SERVICE, label(process));
        values.put(Snapshots.SHORT_LOG, system.procedures().text(shortLog.orElse(false)));
        values.put("timeouts", system.timing().flatMap(timing -> timeouts.map(timing::fileText)).orElse(""));
        return values;
    }

    /** The values of the descriptor's lists at a process, by name. */
    public Map<String, String> lists(int process) {
        return lists(process, any -> true);
    }

    public Map<String, String> lists(int process, IntPredicate included) {
        Map<String, String> values = new HashMap<>();
        system.lists().forEach((name, list) -> {
            values.put(name,
                    meant(list, process).stream().filter(included::test)
                            .map(other -> list.each().with(seen(process, other)))
                            .collect(Collectors.joining(list.between())));
        });
        return values;
    }

    private List<Integer> meant(TextList list, int process) {
        List<Integer> all = IntStream.range(0, size())
                .filter(other -> kind(other).name().equals(list.kind().orElse(system.nodes().name())))
                .filter(other -> !(list.others() && other == process))
                .filter(other -> !list.voters() || ground.role(other).votes()).boxed().toList();
        List<Integer> near = all.stream().filter(other -> ground.region(other).equals(ground.region(process)))
                .toList();
        return list.near() && !near.isEmpty() ? near : all;
    }

    /** A process as another, or itself, has to be told of it. */
    private Map<String, String> seen(int from, int process) {
        Map<String, String> values = new HashMap<>(secrets);
        values.put("regionNumber", Integer.toString(IntStream.range(0, process + 1).mapToObj(ground::region).distinct()
                .toList().indexOf(ground.region(process)) + 1));
        values.putAll(Map.of("node", identity(process), "number", Integer.toString(process), "nodes",
                Integer.toString(ground.size()), "run", run, "data", ground.data(process)));
        ground.ip(process).ifPresent(address -> values.put(Template.IP, address));
        int nonVoters = ground.nodesWith(NodeRole.NON_VOTER).size();
        values.putAll(Map.of("voters", Integer.toString(ground.size() - nonVoters), "nonVoters",
                Integer.toString(nonVoters), "role", roleSetup(process).text()));
        for (Port port : kind(process).ports()) {
            String listen = moved(process, port, ground.listen(process, port.name()));
            values.put("listen." + port.name(), listen);
            values.put("port." + port.name(), listen.substring(listen.lastIndexOf(':') + 1));
            if (port.isDialled()) {
                values.put("at." + port.name(), moved(process, port, ground.dialled(from, process, port.name())));
            }
        }
        return values;
    }

    /** If a response ends a setup step, keeps its values. Only a login needs each of its JSON fields. */
    public boolean accept(SetUpStep step, HttpAnswer answer, Map<String, String> values) {
        boolean matches = step.until().holds(answer, values) && step.captures().values().stream()
                .allMatch(capture -> step.every() == 0 && capture.pointer().isPresent()
                        || !capture.from(answer).isEmpty());
        if (matches) {
            serverValues().add(step.captures().keySet().stream().map(Template.SECRET::concat).toList());
            step.captures().forEach((name, capture) -> keep(name, capture.from(answer)));
        }
        return branches.accept(step, answer, matches, values);
    }
}
