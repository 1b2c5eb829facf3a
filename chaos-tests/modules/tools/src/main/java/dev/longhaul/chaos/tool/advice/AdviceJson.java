package dev.longhaul.chaos.tool.advice;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.chaos.input.layout.Layout;
import dev.longhaul.chaos.tool.advice.SettingFigures.Figure;
import dev.longhaul.chaos.tool.advice.Survival.Outcome;
import dev.longhaul.results.figure.statistics.Quantile;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.record.cure.SettingCure;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Writes advice.json. See docs/schemas/advice.schema.json. */
final class AdviceJson {
    private static final int FORMAT = 1;
    private static final double MILLISECOND = 1e6;
    private static final MathContext DIGITS = new MathContext(6);

    private AdviceJson() {
    }

    static String of(AdviceReport report) {
        AdviceRequest request = report.request;
        ObjectNode root = JsonNodeFactory.instance.objectNode().put("format", FORMAT).put("seed", request.seed())
                .put("aggressive", request.aggressive());
        root.set("input", request.settings().map(AdviceJson::input).orElse(null));
        ArrayNode statements = root.putArray("statements");
        request.warnings().forEach(text -> add(statements, Statement.of(Statement.Part.WARNING, text)));
        report.statements.forEach(statement -> add(statements, statement));
        ArrayNode topologies = root.putArray("topologies");
        for (TopologyAdvice topology : report.topologies) {
            ArrayNode cures = add(topologies, topology).putArray("cures");
            request.settings().flatMap(own -> ReplicaWait.of(own, topology)).ifPresent(wait -> add(cures, wait.cure()));
        }
        report.diagnosis.ifPresent(diagnosis -> root.set("logs", DiagnosisFiles.json(diagnosis)));
        return root.toPrettyString() + "\n";
    }

    private static String key(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static ObjectNode input(CurrentSettings settings) {
        ObjectNode input = JsonNodeFactory.instance.objectNode()
                .put("file", settings.file().map(file -> file.file().toString()).orElse(null))
                .put("product", settings.tuning().title()).put("system", settings.system())
                .put("version", settings.version().orElse(null))
                .put("pre_vote", settings.preVote().map(one -> key(one.state())).orElse(null))
                .put("starts", settings.starts()).put("follows_rules", !settings.breaksRules());
        ArrayNode values = input.putArray("settings");
        settings.sources().forEach(value -> values.addObject().put("name", value.name()).put("value", value.value())
                .put("origin", key(value.origin())).put("place", value.place().isEmpty() ? null : value.place()));
        return input;
    }

    private static void add(ArrayNode statements, Statement statement) {
        texts(statements.addObject().put("part", key(statement.part())).put("scope", statement.scope()).put("text",
                statement.text()), "lines",
                statement.lines());
    }

    private static void texts(ObjectNode parent, String key, List<String> texts) {
        texts.forEach(parent.putArray(key)::add);
    }

    private static void add(ArrayNode cures, SettingCure cure) {
        ObjectNode node = cures.addObject().put("cause", cure.cause()).put("price", cure.price());
        cure.settings().forEach(node.putObject("settings")::put);
    }

    private static ObjectNode add(ArrayNode topologies, TopologyAdvice topology) {
        Layout layout = topology.layout();
        ObjectNode node = topologies.addObject().put("name", topology.world().name()).put("example", topology.example())
                .put("nodes", topology.nodes()).put("votes", layout.votes()).put("quorum", layout.quorum())
                .put("longest_rtt_ms", rounded(TimeoutAdvice.rtt(topology.world()) / MILLISECOND));
        if (topology.lacksDcsSites()) {
            node.putNull("critical_sites");
        } else {
            texts(node, "critical_sites", topology.criticalSites());
        }
        texts(node, "assumed_rates", topology.assumedRates());
        boolean fixable = !topology.example() && !topology.lacksDcsSites();
        texts(node, "layout_fixes", fixable ? Proposal.of(layout).stream().map(Proposal::text).toList() : List.of());
        ArrayNode products = node.putArray("products");
        for (Recommendation advice : topology.recommendations()) {
            ObjectNode product = products.addObject().put("product", advice.product()).put("action", advice.action())
                    .put("basis", topology.simulation().isPresent() ? "simulation" : "arithmetic");
            texts(product, "changes", advice.changes());
            product.set("current", setting(advice.current()));
            product.set("recommended", advice.recommended().map(AdviceJson::setting).orElse(null));
        }
        ArrayNode losses = node.putArray("losses");
        topology.simulation().map(TopologyAdvice.Simulation::survival)
                .ifPresent(survival -> survival.outcomes().forEach(outcome -> add(losses, survival, outcome)));
        return node;
    }

    private static ObjectNode setting(SettingFigures setting) {
        ObjectNode node = JsonNodeFactory.instance.objectNode().put("label", setting.label());
        setting.values().forEach(node.putObject("values")::put);
        for (Figure figure : setting.figures()) {
            double unit = figure.kind().isTime() ? MILLISECOND : 1;
            node.putObject(key(figure.kind())).put("value", rounded(figure.value() / unit))
                    .put("bound", key(figure.bound())).put("low", rounded(figure.low() / unit))
                    .put("high", rounded(figure.high() / unit));
        }
        return node;
    }

    private static void add(ArrayNode losses, Survival survival, Outcome outcome) {
        ObjectNode node = losses.addObject();
        texts(node, "sites", outcome.failure().sites());
        texts(node, "cut_off_clients", survival.cutOff(outcome.failure()));
        ObjectNode downtimes = node.put("survives", outcome.survives()).putObject("write_downtime_ms");
        for (int at = 0; at < outcome.downtimes().size(); at++) {
            Optional<Sample> downtime = outcome.downtimes().get(at);
            downtimes.put(survival.timers().get(at).family().name(),
                    downtime.isEmpty() ? Double.valueOf(0) : median(downtime.get()));
        }
        ObjectNode latencies = node.putObject("write_latency_ms");
        outcome.latencies().forEach(latency -> latencies.put(latency.leader(), median(latency.sample())));
    }

    /** Null if there is none, or if most trials ended without a value. */
    private static Double median(Sample sample) {
        return sample.median().filter(median -> !median.beyond()).map(Quantile::value)
                .map(time -> rounded(time / MILLISECOND)).orElse(null);
    }

    private static Double rounded(double value) {
        return Double.isFinite(value) ? BigDecimal.valueOf(value).round(DIGITS).doubleValue() : null;
    }
}
