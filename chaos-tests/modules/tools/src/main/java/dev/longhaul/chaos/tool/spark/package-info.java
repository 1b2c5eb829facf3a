/**
 * Cells, seeds and shards on the executors of Apache Spark, when {@code spark-submit} started this process. All else does without Spark, and only this
 * package names its classes.
 *
 * <p>Start reading at {@link dev.longhaul.chaos.tool.spark.SparkTasks}.
 */
package dev.longhaul.chaos.tool.spark;
