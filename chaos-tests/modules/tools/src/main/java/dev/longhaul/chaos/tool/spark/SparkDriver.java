package dev.longhaul.chaos.tool.spark;

/** Tells whether this process is the driver of a Spark application; needs nothing of Spark. */
public final class SparkDriver {
    private SparkDriver() {
    }

    /** Whether {@code spark-submit} started this process. */
    public static boolean isHere() {
        return System.getProperty("spark.master") != null
                && SparkDriver.class.getClassLoader().getResource("org/apache/spark/SparkContext.class") != null;
    }
}
