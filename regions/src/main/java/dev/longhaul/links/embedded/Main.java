package dev.longhaul.links.embedded;

import dev.longhaul.text.BadFile;
import dev.longhaul.text.Decoder;
import dev.longhaul.text.Durations;
import io.netty.util.ResourceLeakDetector;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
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
@Command(name = "longhaul-links", description = "Runs a Toxiproxy-compatible proxy server until"
        + " SIGTERM or Ctrl-C.", sortOptions = false)
public final class Main implements Callable<Integer> {

    private static final long NANOS_PER_MS = 1_000_000;

    @Spec
    private CommandSpec spec;

    @Option(names = {"-host",
            "--host"}, paramLabel = "HOST", defaultValue = "localhost", description = "Address that the HTTP"
                    + " API listens on (default: ${DEFAULT-VALUE}).")
    private String host;

    @Option(names = {"-port",
            "--port"}, paramLabel = "PORT", defaultValue = "8474", description = "Port of the HTTP API"
                    + " (default: ${DEFAULT-VALUE}). Use 0 for any free port.")
    private int port;

    @Option(names = {"-config",
            "--config"}, paramLabel = "FILE", description = "JSON file that lists the proxies to create at startup.")
    private Path config;

    @Option(names = {"-seed",
            "--seed"}, paramLabel = "N", description = "Random seed for jitter, toxicity and slicing (default:"
                    + " random, printed at startup).")
    private Long seed;

    @Option(names = {"-stock", "--stock"}, description = "Disable this server's intentional deviations from Toxiproxy.")
    private boolean stock;

    @Option(names = {"-stall-threshold",
            "--stall-threshold"}, paramLabel = "TIME", defaultValue = "0", description = "Log proxy stalls"
                    + " longer than this duration (milliseconds if no unit is given). The default,"
                    + " ${DEFAULT-VALUE}, disables the log.")
    private String stallThreshold;

    @Option(names = {"-proxy-metrics",
            "--proxy-metrics"}, description = "Expose per-proxy byte counters for Prometheus at /metrics.")
    private boolean proxyMetrics;

    @Option(names = {"-runtime-metrics",
            "--runtime-metrics"}, description = "Expose process and JVM metrics for Prometheus at /metrics.")
    private boolean runtimeMetrics;

    @Option(names = {"-version", "--version"}, description = "Print the version and exit.")
    private boolean version;

    @Option(names = {"-h", "-help", "--help"}, usageHelp = true, description = "Print this help and exit.")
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
            throw new IllegalArgumentException("'" + stallThreshold + "' is less than 1 ms. Use at least 1ms,"
                    + " or 0 to disable stall detection.");
        } catch (IllegalArgumentException wrong) {
            throw new ParameterException(spec.commandLine(), "-stall-threshold: " + wrong.getMessage());
        }
    }

    private void populate(EmbeddedToxiproxy server) {
        try {
            String list = Decoder.whole(config.toString(), Files.readAllBytes(config));
            server.populate(list.getBytes(StandardCharsets.UTF_8)).forEach(proxy -> print("proxy " + proxy));
        } catch (BadFile notText) {
            throw new ParameterException(spec.commandLine(), "-config " + notText.getMessage());
        } catch (IOException unreadable) {
            throw new ParameterException(spec.commandLine(), "-config " + config + " cannot be read: "
                    + (Files.exists(config)
                            ? "check that it is a regular file and that you have read permission"
                            : "no such file"));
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
