package dev.longhaul.results.report.page;

import dev.longhaul.results.decision.Decision;
import dev.longhaul.results.decision.Interruptions;
import dev.longhaul.results.decision.OwnState;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.measure.CellResult;
import dev.longhaul.results.measure.Recommendation;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.measure.Schedules;
import dev.longhaul.results.measure.TrialResult;
import dev.longhaul.results.measure.Verdict;
import dev.longhaul.results.measure.summary.KeyFigures;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apiguardian.api.API;

/** An analysis as the sections ask for it: worlds and settings in a fixed order, each with its colour and marker on all pictures. */
@API(status = API.Status.INTERNAL)
public final class Facts {
    /** The ways of losing a leader that the page holds against each other. */
    public static final List<TrialKind> LOSSES = List.of(TrialKind.KILL, TrialKind.CUT_OFF);

    public final Analysis analysis;
    private final List<String> worlds;
    private final List<Setting> settings;
    private final List<String> systems;
    private final List<String> protections;
    private Decision decision;
    private Map<Cell, KeyFigures> figures;
    private Set<Cell> ownState;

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

    public RunHeader header() {
        return analysis.run().header();
    }

    public List<String> worlds() {
        return worlds;
    }

    /** System by system, the fastest first. */
    public List<Setting> settings() {
        return settings;
    }

    /** Names of what stood in the nodes' place, in the order of the run. */
    public List<String> systems() {
        return systems;
    }

    /** The same run as somebody needs it who chooses between systems. */
    public Decision decision() {
        decision = decision == null ? Decision.of(analysis) : decision;
        return decision;
    }

    /** What the loss of a node, or a region, cost the clients of a cell; empty where it lost none while clients were there. */
    public Optional<Interruptions> interruptions(Cell cell) {
        return Optional.of(figures(cell).interruptions()).filter(all -> !all.trials().isEmpty());
    }

    /** Returns the headline figures of a configuration. */
    public KeyFigures figures(Cell cell) {
        figures = figures == null ? KeyFigures.of(analysis) : figures;
        return figures.get(cell);
    }

    /** Cells in which reads are the own state of the node that is asked. */
    public Set<Cell> ownState() {
        ownState = ownState == null ? OwnState.of(analysis.run()) : ownState;
        return ownState;
    }

    /** Whether there is no system with leaders among those of the run. */
    public boolean nobodyLeads() {
        return !analysis.cells().isEmpty() && analysis.cells().stream().allMatch(CellResult::leaderless);
    }

    /** A sentence that names the systems in which nobody leads, for what is about leaders; empty where there are none. */
    public Optional<String> leaderless() {
        List<String> names = analysis.cells().stream().filter(CellResult::leaderless)
                .map(cell -> new ChoiceNames(header()).of(cell.cell())).distinct().toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(Words.list(names) + (names.size() == 1 ? " has" : " have")
                        + " no leader: nothing of this is about " + (names.size() == 1 ? "it." : "them."));
    }

    /** Whether it holds products against each other, or against Longhaul's own node; else only settings of that. */
    public boolean products() {
        return systems.stream().anyMatch(system -> !system.equals(Cell.OWN));
    }

    public List<String> protections() {
        return protections;
    }

    /** What became of schedules of faults; empty where none was played. */
    public List<Schedules> schedules() {
        return Schedules.of(analysis);
    }

    public int colour(String world) {
        return worlds.indexOf(world);
    }

    public int marker(Cell cell) {
        return settings.indexOf(Setting.of(cell));
    }

    public Optional<RunHeader.WorldRecord> world(String name) {
        return header().worlds().stream().filter(world -> world.name().equals(name)).findFirst();
    }

    public Optional<CellResult> cell(String world, Setting setting, String protection) {
        return analysis.cell(new Cell(world, setting.system(), setting.timeouts(), protection));
    }

    /** The cells of a world, fastest setting first, the usual protection before others. */
    public List<CellResult> cells(String world) {
        List<CellResult> found = new ArrayList<>();
        for (String protection : protections) {
            for (Setting setting : settings) {
                cell(world, setting, protection).ifPresent(found::add);
            }
        }
        return found;
    }

    /** The cells of a world in which the whole programme ran: those with the usual protection. */
    public List<CellResult> usual(String world) {
        return cells(world).stream().filter(c -> c.cell().protection().equals(protections.get(0))).toList();
    }

    /** A cell's name within its world. */
    public String name(Cell cell) {
        return Setting.of(cell).label()
                + (cell.protection().equals(protections.get(0)) ? "" : ", protection " + cell.protection());
    }

    /** The same for sentences, with the unit where it has numbers. */
    public String text(Cell cell) {
        return name(cell) + (cell.timeouts().adaptive() ? "" : " ms");
    }

    /** The setting to take; between products the reader chooses. */
    public Optional<CellResult> recommended(String world) {
        return products()
                ? Optional.empty()
                : analysis.recommendations().stream().filter(r -> r.world().equals(world)).findFirst()
                        .flatMap(Recommendation::cell).flatMap(analysis::cell);
    }

    public boolean isRecommended(Cell cell) {
        return recommended(cell.world()).filter(c -> c.cell().equals(cell)).isPresent();
    }

    /** Time to leader over all losses of the leader. */
    public static Sample losing(CellResult cell) {
        return cell.timeToLeader();
    }

    /** Whether the setting can be used at all, by its verdict. */
    public static boolean usable(CellResult cell) {
        Verdict.Kind kind = cell.verdict().kind();
        return kind == Verdict.Kind.FITS || kind == Verdict.Kind.NOTHING_AGAINST || kind == Verdict.Kind.AT_A_COST;
    }

    /** Whether the setting was found not to work, by its verdict. */
    public static boolean rejected(CellResult cell) {
        Verdict.Kind kind = cell.verdict().kind();
        return kind == Verdict.Kind.UNFIT || kind == Verdict.Kind.UNSAFE;
    }

    /** Returns whether every setting tested in a topology failed. A setting without a verdict has not failed. */
    public boolean allRejected(String world) {
        return !usual(world).isEmpty() && usual(world).stream().allMatch(Facts::rejected);
    }

    /** Whether its nodes stand in several regions. */
    public boolean stretched(String world) {
        return world(world).filter(w -> w.nodes().stream().distinct().count() > 1).isPresent();
    }

    public boolean simulated() {
        return analysis.trials().stream().anyMatch(t -> "simulated".equals(t.trial().backend()));
    }

    /** The cells that have a simulated twin. */
    public List<CellResult> twins() {
        return analysis.cells().stream().filter(cell -> cell.twin().isPresent()).toList();
    }

    /** Valid trials of a cell and kind. */
    public List<TrialResult> trials(Cell cell, TrialKind kind) {
        return analysis.trials().stream()
                .filter(t -> t.trial().valid() && t.trial().kind() == kind && t.trial().cell().equals(cell)).toList();
    }

    /** A part of an id that is safe in a link. */
    public static String slug(String text) {
        return text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
    }
}
