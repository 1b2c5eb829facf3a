package dev.longhaul.chaos.tool.published;

import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.simulator.DiskModel;
import dev.longhaul.chaos.tool.published.SetUp.Begin;
import dev.longhaul.chaos.tool.published.SetUp.End;
import dev.longhaul.results.figure.election.RaftTheory;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.record.Timeouts;
import java.util.List;

/**
 * A line of a table of a closed formula of Ongaro's thesis, chapter 9, and the set-up that it is about: fixed latency, no disk, PreVote,
 * CheckQuorum and stickiness off.
 *
 * @param splits whether it is about the share of terms that split (9.2), else about the mean time without a leader in ms (9.3)
 * @param about what of the set-up the formula knows
 * @param published the table's own number; NaN: it has none
 * @param formula what the formula says; infinite where every term splits
 * @param unjudged why it is only shown; empty: it is judged
 */
public record Theory(boolean splits, String about, SetUp setUp, double published, double formula, String unjudged) {
    private static final double MILLI = 1e6;
    /** Of a split-vote rate. */
    private static final double ALLOWED_RATE = 0.01;
    /** Of an expected time, as a share of it. */
    private static final double ALLOWED_TIME = 0.02;
    /** Two-sided 95 % of a normal distribution. */
    private static final double SIGMAS = 1.96;
    /** The formula of the expected time is judged where fewer first terms split than this. */
    private static final double FEW_SPLITS = 0.15;
    /** Timeouts' range when only the latency's share of it matters, ns; the least timeout is so long that no term is cut short. */
    private static final long RANGE = 1_000_000_000;
    private static final long LONG = 4 * RANGE;
    private static final String N = "n";
    private static final String FAILED = "failed";
    private static final String SHARE = "l";

    /**
     * A formula's value beside the simulated one.
     *
     * @param simulated NaN: not run
     * @param split share of the elections whose first term elected nobody, simulated
     * @param allowed how far the simulated value may be from the formula's, and from the published one
     * @param n simulated elections
     */
    public record Check(Theory line, double simulated, double split, double allowed, int n) {
        /** Whether there is a bound; else the values are only shown. */
        public boolean judged() {
            return line.unjudged.isEmpty();
        }

        /** Whether nothing speaks against it. */
        public boolean within() {
            return !judged() || off() <= allowed;
        }

        /** How far the simulated value is from the formula's or from the published one, whichever is further. */
        public double off() {
            double formula = Math.abs(simulated - line.formula);
            return Double.isNaN(line.published) ? formula : Math.max(formula, Math.abs(simulated - line.published));
        }
    }

    /** The split-vote table that comes with this program. */
    public static Lines splitVoteTable() {
        return Lines.ofResource("split_vote.csv");
    }

    /** The table of expected times that comes with this program. */
    public static Lines expectedTimeTable() {
        return Lines.ofResource("expected_election.csv");
    }

    /**
     * Whether a term splits (9.2): columns n, failed and l, the latency as a share of the timeouts' range; the published rate in
     * split_vote_prob. May be 0.01 off.
     *
     * @throws BadTable if the table is not so
     */
    public static List<Theory> splitVotes(Lines table) {
        table.mustHave(List.of(N, FAILED, SHARE), List.of("available", "split_vote_prob"));
        table.mustNotContradict(List.of(N, FAILED, SHARE));
        return table.lines().stream().map(Theory::splitVote).toList();
    }

    private static Theory splitVote(Line line) {
        double latency = line.decimal(SHARE).doubleValue();
        if (latency < 0 || latency > 1) {
            throw line.wrong(SHARE,
                    "'" + line.text(SHARE) + "' is not between 0 and 1. Use the one-way latency divided by the "
                            + "width of the timeout range.");
        }
        double published = line.number("split_vote_prob");
        if (published < 0 || published > 1) {
            throw line.wrong("split_vote_prob",
                    "'" + line.text("split_vote_prob") + "' is not a probability between 0 and 1");
        }
        long oneWay = Math.round(latency * RANGE);
        SetUp setUp = setUp(line, new Timeouts(LONG, LONG + RANGE, RANGE), oneWay, Begin.FRESH, End.FIRST_TERM);
        line.optional("available").ifPresent(available -> {
            if (line.whole("available") != setUp.up()) {
                throw line.wrong("available", "'" + available + "' must be n - failed = " + setUp.up());
            }
        });
        return new Theory(true, up(setUp) + ", l = " + line.text(SHARE), setUp, published,
                RaftTheory.splitVote(setUp.servers(), setUp.up(), latency), "");
    }

    /**
     * Mean time without a leader (9.3): columns n, failed, one_way_ms, T_min_ms and T_max_ms, the heartbeat being half of the least timeout; the
     * published time in expected_ms.
     *
     * <p>The formula is an approximation: it takes every further term to begin with fresh timers one latency after the first time-out of the
     * term before. In fact candidates set their timers as they stand, so that a further term comes earlier, by up to a latency. Where few
     * first terms split the two may be 2 % apart, besides the error of the simulated mean; elsewhere they are shown.
     *
     * @throws BadTable if the table is not so
     */
    public static List<Theory> expectedTimes(Lines table) {
        List<String> required = List.of(N, FAILED, "one_way_ms", "T_min_ms", "T_max_ms");
        table.mustHave(required, List.of("split_prob", "expected_ms", "expected_over_one_way"));
        table.mustNotContradict(required);
        return table.lines().stream().map(Theory::expectedTime).toList();
    }

    private static Theory expectedTime(Line line) {
        long min = Source.nanos(line, "T_min_ms");
        long max = Source.nanos(line, "T_max_ms");
        if (min < 2 || max < min) {
            throw line.wrong("T_max_ms", "'" + line.text("T_max_ms") + "' is invalid with a minimum timeout of '"
                    + line.text("T_min_ms") + "'; use 0 < T_min_ms <= T_max_ms");
        }
        long oneWay = Source.nanos(line, "one_way_ms");
        SetUp setUp = setUp(line, new Timeouts(min, max, min / 2), oneWay, Begin.LAST_HEARTBEAT, End.LEADER);
        double formula = RaftTheory.withoutLeader(setUp.servers(), setUp.up(), setUp.timeouts(), oneWay, false) / MILLI;
        double split = max == min
                ? 1
                : RaftTheory.splitVote(setUp.servers(), setUp.up(), oneWay / (double) (max - min));
        String about = up(setUp) + ", " + setUp.timeouts().label() + " ms, one way "
                + Line.withUnit(line.text("one_way_ms"));
        String unjudged = Double.isInfinite(formula)
                ? "the expected time is infinite when every vote is split"
                : split < FEW_SPLITS
                        ? ""
                        : "the formula is inaccurate at split vote rates of 15% or more";
        return new Theory(false, about, setUp, line.time("expected_ms"), formula, unjudged);
    }

    private static SetUp setUp(Line line, Timeouts timeouts, long oneWay, Begin begin, End end) {
        if (line.whole(N) < 2) {
            throw line.wrong(N, "a split vote needs at least 2 servers, not '" + line.text(N) + "'");
        }
        try {
            return new SetUp(line.whole(N), line.whole(FAILED), timeouts, oneWay, oneWay, DiskModel.OFF, false, false,
                    begin,
                    end);
        } catch (IllegalArgumentException impossible) {
            throw line.wrong(FAILED, impossible.getMessage());
        }
    }

    private static String up(SetUp setUp) {
        return setUp.up() + " of " + setUp.servers() + " up";
    }

    /**
     * Runs its elections, unless there is nothing that they could come to.
     *
     * @param streams every line draws from streams of its set-up
     * @throws InterruptedException if this thread is interrupted
     */
    public Check check(Streams streams, int trials, int threads) throws InterruptedException {
        if (Double.isInfinite(formula)) {
            return new Check(this, Double.NaN, Double.NaN, Double.NaN, 0);
        }
        Elections elections = ElectionTrials.run(setUp, streams.named(about), trials, threads);
        if (splits) {
            return new Check(this, elections.split(), elections.split(), ALLOWED_RATE, elections.times().n());
        }
        Sample times = elections.times();
        return new Check(this, times.mean() / MILLI, elections.split(), ALLOWED_TIME * formula + error(times) / MILLI,
                times.n());
    }

    /** How far a mean may be from the true one, with 95 %; ns. */
    private static double error(Sample times) {
        double mean = times.mean();
        double squares = times.observed().mapToDouble(time -> (time - mean) * (time - mean)).sum();
        return SIGMAS * Math.sqrt(squares) / times.n();
    }
}
