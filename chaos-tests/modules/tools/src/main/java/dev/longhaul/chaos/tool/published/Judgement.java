package dev.longhaul.chaos.tool.published;

import dev.longhaul.results.figure.statistics.Interval;

/**
 * One figure of a distribution, simulated beside published; milliseconds. What was not published is NaN, what the simulation never reached
 * infinite.
 *
 * @param figure its name, as {@link Statistic} has it
 * @param allowed where the published figure must lie
 * @param unjudged why it is only shown; empty: it is judged
 */
public record Judgement(String figure, double published, double simulated, Interval allowed, String unjudged) {
    private static final String NOT_PUBLISHED = "no published number exists";
    /** A factor by which a figure in another unit may miss besides. */
    private static final double UNIT = 2;

    /** The simulated figure must lie within this share of the published one, up or down. */
    static Judgement near(String figure, double published, double simulated, double share) {
        return between(figure, published, simulated, new Interval(simulated / (1 + share), simulated / (1 - share)));
    }

    static Judgement between(String figure, double published, double simulated, Interval allowed) {
        return new Judgement(figure, published, simulated, allowed, Double.isNaN(published) ? NOT_PUBLISHED : "");
    }

    static Judgement shown(String figure, double published, double simulated, String why) {
        return new Judgement(figure, published, simulated, Interval.UNKNOWN,
                Double.isNaN(published) ? NOT_PUBLISHED : why);
    }

    /** Whether there is a bound; else the figure is only shown. */
    public boolean judged() {
        return unjudged.isEmpty();
    }

    /** Whether it was published at all. */
    public boolean wasPublished() {
        return !Double.isNaN(published);
    }

    /** Whether nothing speaks against it. */
    public boolean within() {
        return !judged() || allowed.contains(published);
    }

    /** A question where the two are about a thousandfold apart, as if the published one were in another unit; else empty. */
    String unit() {
        double times = simulated / published;
        boolean seconds = times > 1000 / UNIT && times < 1000 * UNIT;
        boolean microseconds = times > 1 / (1000 * UNIT) && times < UNIT / 1000;
        return seconds
                ? "; the published value may be in seconds"
                : microseconds
                        ? "; the published value may be "
                                + "in microseconds"
                        : "";
    }

    /** How far the simulated figure is from the published one, as a share of it. */
    public double off() {
        return simulated / published - 1;
    }
}
