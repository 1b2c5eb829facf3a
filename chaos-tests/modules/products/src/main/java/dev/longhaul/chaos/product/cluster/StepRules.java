package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.cluster.Ground;
import dev.longhaul.chaos.product.descriptor.Forms;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.Template;
import dev.longhaul.chaos.product.descriptor.Timing;
import dev.longhaul.chaos.product.descriptor.Tokens;
import dev.longhaul.chaos.product.request.ClusterNames;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks the requests, commands and configuration of operator steps against a descriptor, without a cluster. */
public final class StepRules {

    private static final int NODES = 3;

    private final SystemDescriptor system;
    private final Map<String, String> values;
    /** Every version that the nodes' files can have had so far. */
    private final Set<String> files = new LinkedHashSet<>();
    private String latest;

    /** Has addresses of the form that containers get. */
    private record Unstarted(int size) implements Ground {

        @Override
        public String listen(int node, String port) {
            return "0.0.0.0:0";
        }

        @Override
        public String dialled(int from, int to, String port) {
            return ClusterNames.node(to) + ":0";
        }

        @Override
        public Optional<String> ip(int process) {
            return Optional.of("0.0.0.0");
        }

        @Override
        public InetSocketAddress reached(int node, String port) {
            return InetSocketAddress.createUnresolved(ClusterNames.node(node), 0);
        }

        @Override
        public String data(int node) {
            return "/data";
        }
    }

    public StepRules(SystemDescriptor system) {
        this.system = system;
        int size = system.packaging().placesNodes() ? system.packaging().services().size() : NODES;
        ClusterNames names = new ClusterNames(system, new Unstarted(size), "run", system.timing().map(Timing::usual));
        values = new HashMap<>(names.of(0));
        names.lists(0).forEach((list, text) -> values.put("running." + list, text));
        system.requirements().variables().keySet().forEach(this::promise);
        Stream.concat(system.setUp().stream(), system.tokens().map(Tokens::grant).stream())
                .forEach(step -> step.keep().keySet().forEach(this::promise));
        if (system.requirements().tls()) {
            List.of(Template.CERTIFICATE, Template.KEY).forEach(name -> values.put(name, ""));
        }
        List<String> texts = new ArrayList<>(List.of(system.procedures().text(true)));
        system.nodes().files().values().forEach(file -> texts.add(file.with(values)));
        system.nodeRoles().values().forEach(role -> texts.add(role.text()));
        system.lists().values().forEach(list -> texts.add(list.each().text()));
        latest = withoutNumbers(String.join("\0", texts));
        files.add(latest);
    }

    /** Lets later steps use a secret that some step keeps. */
    public void promise(String secret) {
        values.putIfAbsent(Template.SECRET + secret, "");
    }

    /** Whether Longhaul can tell which node is the leader. */
    public boolean knowsLeader() {
        return !system.roles().leaderless() || !system.roles().polls().isEmpty();
    }

    /**
     * Checks the next step, which may use what earlier ones keep or change.
     *
     * @param nodes those that the step is known to reach
     * @throws dev.longhaul.text.yaml.ProfileException with the place of the mistake
     */
    public void check(Fields step, List<Integer> nodes) {
        DescribedOperator.read(system, step, values).forEach(this::promise);
        system.packaging().checkStep(step, nodes);
        DescribedOperator.texts(step, "files", values).values().forEach(text -> edit(latest + "\0" + text));
        for (Fields change : DescribedOperator.changes(step)) {
            String from = withoutNumbers(change.text("from"));
            String to = Forms.template(change, "to", values.keySet()).with(values);
            if (files.stream().noneMatch(text -> text.contains(from))) {
                throw change.error("from", DescribedOperator.NO_SUCH_TEXT);
            }
            long matches = (latest.length() - latest.replace(from, "").length()) / from.length();
            if (latest.length() + matches * to.length() > Yaml.MOST_BYTES) {
                throw change.error("to", "this replacement makes the files larger than 4 MiB. Use a longer 'from'.");
            }
            edit(latest.replace(from, to));
            files.add(withoutNumbers(to));
        }
    }

    /** Checks the release and the files of a {@code helm_upgrade} step. */
    public void checkUpgrade(Fields step) {
        KubernetesOperator.readUpgrade(system, step);
    }

    private void edit(String text) {
        latest = withoutNumbers(text);
        files.add(latest);
    }

    /** Node numbers, ports and timeouts are not known yet. */
    private static String withoutNumbers(String text) {
        return text.replaceAll("\\d+", "0");
    }

}
