package dev.longhaul.links.embedded;

import dev.longhaul.text.Durations;
import io.netty.util.ResourceLeakDetector;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command {@code longhaul-links}: an {@link EmbeddedToxiproxy} as a process of its own, with the flags of Toxiproxy's server. */
@Command(name = "longhaul-links", description = "Toxiproxy-compatible link server. Stops on SIGTERM or Ctrl-C.", sortOptions = false)
public final class Main implements Callable<Integer> {

    private static final long NANOS_PER_MS = 1_000_000;

    @Spec
    private CommandSpec spec;

    @Option(names = {"-host",
            "--host"}, paramLabel = "HOST", defaultValue = "localhost", description = "address of the API (${DEFAULT-VALUE})")
    private String host;

    @Option(names = {"-port",
            "--port"}, paramLabel = "PORT", defaultValue = "8474", description = "port of the API (${DEFAULT-VALUE}); 0 takes a free one")
    private int port;

    @Option(names = {"-config",
            "--config"}, paramLabel = "FILE", description = "JSON list of proxies to make at the start")
    private Path config;

    @Option(names = {"-seed",
            "--seed"}, paramLabel = "N", description = "seed of jitter, toxicity and slices (random, and printed)")
    private Long seed;

    @Option(names = {"-stock", "--stock"}, description = "behave like Toxiproxy where this server differs on purpose")
    private boolean stock;

    @Option(names = {"-stall-threshold",
            "--stall-threshold"}, paramLabel = "TIME", defaultValue = "0", description = "report wake-ups later than this, in milliseconds or with a unit; 0 is off (${DEFAULT-VALUE})")
    private String stallThreshold;

    @Option(names = {"-proxy-metrics",
            "--proxy-metrics"}, description = "bytes of each proxy at /metrics, for Prometheus")
    private boolean proxyMetrics;

    @Option(names = {"-runtime-metrics",
            "--runtime-metrics"}, description = "state of this process at /metrics, for Prometheus")
    private boolean runtimeMetrics;

    @Option(names = {"-version", "--version"}, description = "print the version and end")
    private boolean version;

    @Option(names = {"-h", "-help", "--help"}, usageHelp = true, description = "print this help and end")
    private boolean help;

    /** Runs the command and ends the JVM: 0 after a clean stop, 2 for a bad flag or file, 1 when an address cannot be had. */
    public static void main(String[] arguments) {
        Security.setProperty("networkaddress.cache.ttl", "0");
        Security.setProperty("networkaddress.cache.negative.ttl", "0");
        // its samples take a stack trace in the midst of passing a message on
        ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.DISABLED);
        Rehearsal.begin();
        System.exit(new CommandLine(new Main()).execute(arguments));
    }

    @Override
    public Integer call() {
        if (version) {
            spec.commandLine().getOut()
                    .println("longhaul-links, compatible with Toxiproxy " + EmbeddedToxiproxy.VERSION);
            return 0;
        }
        Settings settings = settings();
        try (EmbeddedToxiproxy server = EmbeddedToxiproxy.start(settings,
                new Reporting(this::print, proxyMetrics, runtimeMetrics))) {
            if (config != null) {
                populate(server);
            }
            print("listening on " + server.host() + ":" + server.port() + ", seed " + settings.seed()
                    + (stock ? ", stock" : ""));
            awaitSignal(server);
            return 0;
        } catch (UncheckedIOException failed) {
            spec.commandLine().getErr().println("longhaul-links: " + failed.getCause().getMessage());
            return 1;
        }
    }

    private Settings settings() {
        try {
            return Settings.defaults().withHost(host).withPort(port).withSeed(seed == null ? System.nanoTime() : seed)
                    .withStock(stock)
                    .withStallWatch(stallThreshold(),
                            (start, length) -> print("stall of " + length / NANOS_PER_MS + " ms"));
        } catch (IllegalArgumentException bad) {
            throw new ParameterException(spec.commandLine(), "-" + bad.getMessage());
        }
    }

    /** Finer than a millisecond it would keep the data thread busy. */
    private long stallThreshold() {
        try {
            long nanos = Durations.nanos(stallThreshold, "ms");
            if (nanos == 0 || nanos >= NANOS_PER_MS) {
                return nanos;
            }
            throw new IllegalArgumentException("'" + stallThreshold + "' is less than a millisecond; 0 is off");
        } catch (IllegalArgumentException wrong) {
            throw new ParameterException(spec.commandLine(), "-stall-threshold: " + wrong.getMessage());
        }
    }

    private void populate(EmbeddedToxiproxy server) {
        try {
            server.populate(Files.readAllBytes(config)).forEach(proxy -> print("proxy " + proxy));
        } catch (IOException unreadable) {
            throw new ParameterException(spec.commandLine(), "-config " + config + " cannot be read: "
                    + (Files.exists(config) ? "is there permission to, and is it a file?" : "there is no such file"));
        } catch (IllegalArgumentException bad) {
            throw new ParameterException(spec.commandLine(), "-config " + config + ": " + bad.getMessage());
        }
    }

    /** Waits until the JVM is told to end; it then closes the server and ends with 0, as being told to end is no failure. */
    private static void awaitSignal(EmbeddedToxiproxy server) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            server.close();
            Runtime.getRuntime().halt(0);
        }, "longhaul-links-stop"));
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void print(String line) {
        spec.commandLine().getOut().println(line);
        spec.commandLine().getOut().flush();
    }
}
