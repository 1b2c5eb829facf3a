package dev.longhaul.results.page.text;

import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.OwnState;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.Failovers;
import dev.longhaul.results.figure.run.Schedules;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.document.Setting;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.BackendDescription;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.EarlierVariant;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.SystemTrait;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.verdict.DistanceCurve;
import dev.longhaul.results.verdict.DistanceCurves;
import dev.longhaul.results.verdict.Evaluation;
import dev.longhaul.results.verdict.FaultResults;
import dev.longhaul.results.verdict.RunEvaluation;
import dev.longhaul.results.verdict.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Stream;

/** A view of an analysis for pages. It orders topologies and settings, and gives each its color and marker. */
public final class Facts {
    public final Analysis analysis;
    /** Several pages show these rates, and each takes a pass over all requests. */
    final Map<Cell, OptionalDouble> requestRates = new HashMap<>();
    private final List<String> worlds;
    private final List<Setting> settings;
    private final List<String> systems;
    private final List<String> protections;
    private RunEvaluation evaluation;

    private Set<Cell> ownState;
    private Facts shared;
    private List<DistanceCurve> distances;
    private boolean forCommittee;

    public Facts(Analysis analysis) {
        this.analysis = analysis;
        Set<String> names = new LinkedHashSet<>();
        header().worlds().forEach(world -> names.add(world.name()));
        Set<String> guards = new LinkedHashSet<>();
        Set<Setting> chosen = new LinkedHashSet<>();
        Set<String> products = new LinkedHashSet<>();
        for (CellResult cell : analysis.cells()) {
            names.add(cell.cell().world());
            guards.add(cell.cell().protection());
            chosen.add(Setting.of(cell.cell()));
            products.add(cell.cell().system());
        }
        worlds = List.copyOf(names);
        protections = List.copyOf(guards);
        systems = List.copyOf(products);
        settings = chosen.stream().sorted(Comparator.comparing((Setting s) -> systems.indexOf(s.system()))
                .thenComparingLong(s -> s.timeouts().min()).thenComparingLong(s -> s.timeouts().max())
                .thenComparingLong(s -> s.timeouts().heartbeat())).toList();
    }

    /** Returns the same facts without any text that a product wrote. */
    public Facts shared() {
        if (shared == null) {
            Analysis unquoted = SharedRun.of(analysis);
            shared = unquoted == analysis ? this : new Facts(unquoted);
            shared.shared = shared;
        }
        return shared;
    }

    /** Returns the shared facts for readers who open no raw file and run nothing. Texts name no trial or property. */
    public Facts forCommittee() {
        Facts source = shared();
        Facts copy = new Facts(source.analysis);
        copy.shared = copy;
        copy.evaluation = source.evaluation();
        copy.distances = source.distances();
        copy.requestRates.putAll(source.requestRates);
        copy.forCommittee = true;
        return copy;
    }

    public boolean isForCommittee() {
        return forCommittee;
    }

    /** Returns the name of a kind of trial in one configuration. */
    public String kind(TrialKind kind, Cell cell) {
        return forCommittee && kind == TrialKind.ROLE_FAULT ? "fault" : Words.kind(kind, header(), cell);
    }

    /** Returns "trial t4, leader kill", or only the fault for a committee. */
    public String trial(TrialRecord trial) {
        String kind = kind(trial.kind(), trial.cell());
        if (!forCommittee) {
            return "trial " + trial.trial() + ", " + kind;
        }
        if (trial.kind() != TrialKind.ROLE_FAULT) {
            return kind;
        }
        return new FaultResults(analysis.run(), evaluation().assessment(trial.cell())).ofTrial(trial.trial())
                .map(result -> MissText.fault(result.fault())).orElse(kind);
    }

    public RunHeader header() {
        return analysis.run().header();
    }

    public BackendDescription backend() {
        return header().backendDescription();
    }

    public List<String> worlds() {
        return worlds;
    }

    /** Returns the settings by system, the shortest timeouts first. */
    public List<Setting> settings() {
        return settings;
    }

    /** Returns the names of the systems, in the order of the run. */
    public List<String> systems() {
        return systems;
    }

    public RunEvaluation evaluation() {
        evaluation = evaluation == null ? analysis.evaluation() : evaluation;
        return evaluation;
    }

    /** Returns each candidate's figures over a range of distances; none if the run measured only its own. */
    public List<DistanceCurve> distances() {
        distances = distances == null ? DistanceCurves.of(analysis.run(), evaluation()) : distances;
        return distances;
    }

    public Evaluation evaluation(CellResult configuration) {
        return evaluation().of(configuration.cell());
    }

    public Status status(CellResult configuration) {
        return evaluation(configuration).status();
    }

    /** Returns the downtime of each trial; empty if no trial had both a failure and clients. */
    public Optional<Failovers> failovers(Cell cell) {
        return Optional.of(figures(cell).failovers()).filter(all -> !all.trials().isEmpty());
    }

    /** Returns the headline figures of a configuration. */
    public FigureSet figures(Cell cell) {
        return evaluation().assessment(cell).figures();
    }

    /** Returns the figures that give a row its write latency. Timeouts do not affect it, so any setting's will do. */
    public FigureSet withLatency(FigureSet row) {
        Cell cell = row.result().cell();
        return Stream.concat(usual(cell.world()).stream().map(CellResult::cell)
                .filter(other -> other.system().equals(cell.system())).map(this::figures), Stream.of(row))
                .filter(one -> one.get(Figures.WRITE_LATENCY).measured()).reduce((earlier, later) -> later).orElse(row);
    }

    /** Returns the configurations that offer only local reads. */
    public Set<Cell> ownState() {
        ownState = ownState == null ? OwnState.of(analysis.run()) : ownState;
        return ownState;
    }

    /** Returns whether every system of the run is leaderless. */
    public boolean nobodyLeads() {
        return !analysis.cells().isEmpty() && analysis.cells().stream().allMatch(CellResult::leaderless);
    }

    /** Returns the configurations whose summary is their table of targets, because their services are not alike. */
    public List<CellResult> byTarget() {
        return analysis.cells().stream().filter(one -> header().has(one.cell(), SystemTrait.SERVICE_FAULTS)).toList();
    }

    /** Returns the run's only configuration, if its summary is its table of targets. */
    public Optional<CellResult> soleByTarget() {
        return byTarget().stream().findFirst().filter(any -> analysis.cells().size() == 1);
    }

    /** Returns the name of a configuration with its topology, unless that goes without saying. */
    public String label(Cell cell) {
        return isNamedByTimeouts(cell) ? Words.cell(cell) : new ChoiceNames(header()).label(cell);
    }

    private boolean isNamedByTimeouts(Cell cell) {
        return !products() && Cell.OWN.equals(EarlierVariant.base(cell.system()));
    }

    /** Returns the name of a product or deployment, with its topology if the run has several. */
    public String name(Cell cell) {
        ChoiceNames names = new ChoiceNames(header());
        return names.of(cell) + names.place(cell);
    }

    /** Returns whether the run tested any system other than the built-in Raft node. */
    public boolean products() {
        return !analysis.figures().hasOnlyBuiltInRaft();
    }

    /** Returns whether the configurations differ in their fill. Such configurations are not alternatives. */
    public boolean severalFills() {
        return analysis.cells().stream().map(result -> result.cell().fillLabel()).distinct().count() > 1;
    }

    public List<String> protections() {
        return protections;
    }

    /** Returns the outcomes of the schedules of faults. */
    public List<Schedules> schedules() {
        return Schedules.of(analysis.figures());
    }

    /**
     * Returns the color of a candidate, as an index of the charts' palette. A candidate is a system with one setting,
     * in any topology and with any fill. Controls come last, so that they never take the color of a setting.
     */
    public int color(Cell cell) {
        List<List<Object>> candidates = analysis.cells().stream().map(CellResult::cell)
                .sorted(Comparator.comparingInt((Cell one) -> protections.indexOf(one.protection()))
                        .thenComparingInt(this::marker))
                .map(Facts::candidate).distinct().toList();
        return candidates.indexOf(candidate(cell));
    }

    private static List<Object> candidate(Cell cell) {
        return List.of(Cell.withoutFill(cell.system()), cell.earlierSettings(), cell.timeouts(), cell.protection());
    }

    public int marker(Cell cell) {
        return settings.indexOf(Setting.of(cell));
    }

    public Optional<RunHeader.WorldRecord> world(String name) {
        return header().worlds().stream().filter(world -> world.name().equals(name)).findFirst();
    }

    public Optional<CellResult> cell(String world, Setting setting, String protection) {
        return analysis.cell(new Cell(world, setting.system(), setting.timeouts(), protection,
                header().imitatedProducts().getOrDefault(setting.system(), "")));
    }

    /** Returns the configurations of a topology, the shortest timeouts first and the controls last. */
    public List<CellResult> cells(String world) {
        List<CellResult> found = new ArrayList<>();
        for (String protection : protections) {
            for (Setting setting : settings) {
                cell(world, setting, protection).ifPresent(found::add);
            }
        }
        return found;
    }

    /** Returns the configurations of a topology that have the run's main protections. */
    public List<CellResult> usual(String world) {
        return cells(world).stream().filter(c -> c.cell().protection().equals(protections.get(0))).toList();
    }

    /** Returns the name of a configuration within its topology: "150-300 ms", or "etcd". */
    public String text(Cell cell) {
        String name = isNamedByTimeouts(cell) ? Setting.of(cell).text() : new ChoiceNames(header()).of(cell);
        return name + (cell.protection().equals(protections.get(0)) ? "" : Words.protection(cell));
    }

    /** Returns the best timeouts of the built-in node in a topology, if the run compares them. */
    public Optional<CellResult> bestTimeouts(String world) {
        return evaluation().contests().stream()
                .filter(contest -> comparesTimeouts() && contest.topology().equals(world))
                .flatMap(contest -> contest.best().stream()).findFirst().map(one -> one.figures().result());
    }

    /** Returns whether the run compares election timeouts of the built-in node. */
    public boolean comparesTimeouts() {
        return evaluation().comparesTimeouts();
    }

    /** Returns the configurations that a first screen is about: one setting for each topology, or all products. */
    public List<CellResult> featured() {
        if (comparesTimeouts()) {
            return worlds.stream().flatMap(topology -> featured(topology).stream()).toList();
        }
        return evaluation().rankings().stream()
                .flatMap(ranking -> (products() ? ranking.products() : ranking.references()).stream())
                .map(one -> one.figures().result()).toList();
    }

    /** Returns the recommended configuration, or else the one with the longest timeouts that did not fail. */
    private Optional<CellResult> featured(String topology) {
        List<CellResult> tested = usual(topology);
        return bestTimeouts(topology)
                .or(() -> tested.stream().filter(result -> !rejected(result)).reduce((shorter, longer) -> longer))
                .or(() -> tested.stream().reduce((shorter, longer) -> longer));
    }

    public boolean hasBestTimeouts(Cell cell) {
        return bestTimeouts(cell.world()).filter(c -> c.cell().equals(cell)).isPresent();
    }

    /** Returns whether the verdict is Fail or Unsafe. */
    public boolean rejected(CellResult cell) {
        return status(cell).rejects();
    }

    /** Returns whether every setting tested in a topology failed. A setting without a verdict has not failed. */
    public boolean allRejected(String world) {
        return !usual(world).isEmpty() && usual(world).stream().allMatch(this::rejected);
    }

    /** Returns whether a topology has nodes in more than one region or zone. */
    public boolean stretched(String world) {
        return world(world).filter(w -> w.nodes().stream().distinct().count() > 1).isPresent();
    }

    /** Returns the configurations that were also simulated. */
    public List<CellResult> twins() {
        return analysis.cells().stream().filter(cell -> cell.twin().isPresent()).toList();
    }

    /** Returns the valid trials of one kind. */
    public List<TrialResult> trials(Cell cell, TrialKind kind) {
        return analysis.trials().stream()
                .filter(t -> t.trial().valid() && t.trial().kind() == kind && t.trial().cell().equals(cell)).toList();
    }

    /** Reduces text to characters that are safe in an id and a file name. */
    public static String slug(String text) {
        return text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
    }
}
