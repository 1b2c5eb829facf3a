package dev.longhaul.chaos.junit;

import dev.longhaul.chaos.junit.service.NodeService;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives a test, or each test of a class, a cluster of its own over a world. Its parameters may be a {@link TestCluster}, its {@link Faults}, its
 * {@link Loads}, the {@link TestRun}, and a {@link Recorder} for clients of the test's own; so may those of {@code @BeforeEach} and
 * {@code @AfterEach}. The annotation of a method goes before that of its class.
 *
 * <p>Before the test begins all nodes answer and, if the world lets them, one leads. After it everything is healed and ended, however it ended.
 * What happened is in {@code target/longhaul/CLASS/METHOD}, a run directory like those of the main job; when the test fails its
 * {@code report.html} is written there and its path is printed.
 *
 * <p>Configuration parameters of JUnit, which may be system properties, go before what is written here: {@code longhaul.cluster} and
 * {@code longhaul.seed}; so the same test runs in virtual time or on containers. {@code longhaul.runs} names another folder than
 * {@code target/longhaul}, and {@code longhaul.image.node}, {@code longhaul.image.toxiproxy}, {@code longhaul.image.jre} name what containers are
 * made of.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@ExtendWith(LonghaulExtension.class)
public @interface LonghaulCluster {
    /**
     * Where the nodes and the clients are: the name of a topology, the path of a YAML file, or a list of cloud sites
     * such as {@code aws:eu-central-1,gcp:europe-west4,azure:northeurope}. Default: us-eu-ap.
     */
    String topology() default Place.DEFAULT_TOPOLOGY;

    /** How many nodes: the first so many of the world; 0 takes all that it has. */
    int nodes() default 0;

    /**
     * What stands at the nodes: the name of a system that Longhaul knows, or the path of a YAML file with one of your own. Others than
     * {@code longhaul} run in containers, or, with {@code cluster = "processes"}, as the command of their file on this machine.
     */
    String system() default "longhaul";

    /** A service of the test's own that stands at the nodes, in the place of {@link #system()}, without a container. */
    Class<? extends NodeService> service() default NodeService.class;

    /**
     * Election timeouts MIN-MAX or MIN-MAX/HEARTBEAT in milliseconds; the heartbeat is half of MIN unless given. Left out: 800-1200, and another
     * system as it is shipped.
     */
    String timeouts() default "";

    /** Of Longhaul's own node: {@code all}, {@code none}, or a list of {@code prevote,checkquorum,stickiness}. */
    String protection() default "all";

    /**
     * {@code processes}, {@code containers}, {@code simulated} (virtual time: seconds are free, and a seed repeats everything), or {@code auto}:
     * containers where an engine answers, else processes.
     */
    String cluster() default "auto";

    /**
     * The links between containers: {@code packets}, {@code toxiproxy}, {@code longhaul} (the embedded proxy) or
     * {@code none}. The configuration parameter {@code longhaul.links} overrides this value. By default, built-in nodes
     * get Toxiproxy, and a product gets the embedded proxy unless its descriptor needs packets.
     */
    String links() default "";

    /** Of all that is drawn: on real clusters it repeats what is done, not what comes of it. */
    long seed() default 1;
}
