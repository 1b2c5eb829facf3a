package dev.longhaul.chaos.tool.spark;

import java.io.IOException;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.spark.SparkConf;
import org.apache.spark.TaskContext;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.scheduler.SparkListener;
import scala.Function2;
import scala.collection.Iterator;
import scala.reflect.ClassTag;
import scala.reflect.ClassTag$;
import scala.runtime.BoxedUnit;

/** The application of this process on a Spark cluster. Any thread may run tasks. */
public final class SparkTasks implements AutoCloseable {
    private final JavaSparkContext context;

    private SparkTasks(JavaSparkContext context) {
        this.context = context;
    }

    /** What is done in an executor; the same for the same task. */
    interface Work<T, R> extends Serializable {
        R done(T task) throws Exception;
    }

    /** Takes results in this process, one at a time. */
    interface Results<R> {
        /** @param task its number in the list */
        void accept(int task, R result) throws IOException;
    }

    /** Connects to the cluster that {@code spark-submit} was told. */
    public static SparkTasks open() {
        return open(Map.of());
    }

    /** @param defaults Spark settings that apply unless the user gave others */
    static SparkTasks open(Map<String, String> defaults) {
        SparkConf conf = new SparkConf();
        Map<String, String> site = site();
        settings(site, defaults).forEach(conf::set);
        new SparkNetwork(site).driverAddress(System.getenv()).forEach(conf::set);
        return new SparkTasks(new JavaSparkContext(conf));
    }

    /** The settings that the user gave to {@code spark-submit}. */
    static Map<String, String> site() {
        Map<String, String> site = new HashMap<>();
        Stream.of(new SparkConf().getAll()).forEach(setting -> site.put(setting._1(), setting._2()));
        return site;
    }

    static Map<String, String> settings(Map<String, String> site, Map<String, String> defaults) {
        Map<String, String> all = new HashMap<>(defaults);
        // Spark's web UI listens on all interfaces by default.
        all.putAll(Map.of("spark.app.name", "longhaul", "spark.ui.enabled", "false", "spark.log.level", "WARN"));
        // Spark refuses to exclude nodes unless a task may fail more than twice.
        if (site.getOrDefault("spark.task.maxFailures", "").strip().matches("[12]")) {
            all.remove("spark.excludeOnFailure.enabled");
        }
        all.putAll(site);
        all.put("spark.serializer", "org.apache.spark.serializer.JavaSerializer");
        // A shard is slow when its product hangs. A luckier copy must not replace it.
        all.put("spark.speculation", "false");
        return all;
    }

    void listen(SparkListener listener) {
        context.sc().addSparkListener(listener);
    }

    /** Where it runs, for people. */
    String master() {
        return context.master();
    }

    /** How many tasks run at once now; executors may come and go. */
    int cores() {
        return context.defaultParallelism();
    }

    /** Sends once to each executor what many tasks need. */
    <T> Shared<T> share(T value) {
        var sent = context.broadcast(value);
        return sent::value;
    }

    /** What was sent to all executors. */
    interface Shared<T> extends Serializable {
        T value();
    }

    /**
     * Runs tasks, the first ones first, and hands over each result as it comes. Those of an executor that is lost run again elsewhere.
     *
     * @throws IOException if a result was not accepted
     * @throws InterruptedException if this thread is interrupted
     * @throws IllegalStateException if a task failed again and again, or the cluster is lost
     */
    <T, R> void run(List<T> tasks, Work<T, R> work, Results<R> results) throws IOException, InterruptedException {
        if (tasks.isEmpty()) {
            return;
        }
        ClassTag<R> any = ClassTag$.MODULE$.apply(Object.class);
        Function2<Object, R, BoxedUnit> handler = (task, result) -> {
            try {
                results.accept((Integer) task, result);
            } catch (IOException disk) {
                throw new UncheckedIOException(disk);
            }
            return BoxedUnit.UNIT;
        };
        try {
            context.sc().runJob(context.parallelize(tasks, tasks.size()).rdd(), partition(work), handler, any);
        } catch (Exception failed) {
            // Scala declares no exceptions, and throws checked ones too
            if (failed instanceof InterruptedException interrupted) {
                throw interrupted;
            }
            if (failed.getCause() instanceof UncheckedIOException disk) {
                throw disk.getCause();
            }
            throw new IllegalStateException(
                    "Spark: " + String.valueOf(failed.getMessage()).lines().findFirst().orElse(""),
                    failed);
        }
    }

    /** Each partition is one task. */
    @SuppressWarnings("unchecked")
    private static <T, R> Function2<TaskContext, Iterator<T>, R> partition(Work<T, R> work) {
        return (Function2<TaskContext, Iterator<T>, R> & Serializable) (context, tasks) -> {
            try {
                return work.done(tasks.next());
            } catch (RuntimeException failed) {
                throw failed;
            } catch (Exception failed) {
                throw new IllegalStateException(failed);
            }
        };
    }

    @Override
    public void close() {
        context.close();
    }
}
