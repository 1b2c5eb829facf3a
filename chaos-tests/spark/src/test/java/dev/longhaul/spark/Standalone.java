package dev.longhaul.spark;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** A standalone Spark cluster of processes on loopback: a master and two workers of one core each. */
final class Standalone implements AutoCloseable {
    private static final String LOOPBACK = "127.0.0.1";
    private static final Path HOME = Path.of("target", "home").toAbsolutePath();
    private static final long PATIENCE = TimeUnit.MINUTES.toNanos(10);
    private static final int TICK = 50;

    private final Path folder;
    private final String master;
    private final List<Process> all = new ArrayList<>();
    private final List<Process> workers = new ArrayList<>();

    /** @param folder for logs and what Spark keeps */
    Standalone(Path folder) throws IOException, InterruptedException {
        this.folder = folder;
        int port = freePort();
        master = "spark://" + LOOPBACK + ":" + port;
        try {
            Process first = java("master", "-Xmx256m", "org.apache.spark.deploy.master.Master", "--host", LOOPBACK,
                    "--port", "" + port, "--webui-port", "0");
            await(first, () -> told("master").contains("New state: ALIVE"), "the master");
            startWorker();
            startWorker();
        } catch (IOException | InterruptedException | RuntimeException failed) {
            close();
            throw failed;
        }
    }

    /** One more, of one core; returns when the master knows it. */
    void startWorker() throws IOException, InterruptedException {
        String name = "worker-" + workers.size();
        Process worker = java(name, "-Xmx256m", "org.apache.spark.deploy.worker.Worker", "--host", LOOPBACK, "--cores",
                "1", "--memory", "1g", "--webui-port", "0", "-d", folder.resolve(name).toString(), master);
        workers.add(worker);
        await(worker, () -> told(name).contains("Successfully registered with master"), name);
    }

    private static int freePort() throws IOException {
        try (Socket socket = new Socket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(LOOPBACK, 0));
            return socket.getLocalPort();
        }
    }

    /** What {@code spark-submit --master ... longhaul.jar} starts. */
    Process submit(String name, String... words) throws IOException {
        List<String> line = new ArrayList<>(List.of("-Xmx512m", "org.apache.spark.deploy.SparkSubmit", "--master",
                master, "--conf", "spark.executor.memory=512m", "--conf", "spark.driver.host=" + LOOPBACK,
                "--conf", "spark.executor.extraJavaOptions=" + String.join(" ", LocalRun.SHORT_LIVED),
                LocalRun.JAR.toString()));
        line.addAll(List.of(words));
        return java(name, line.toArray(String[]::new));
    }

    private Process java(String name, String... words) throws IOException {
        List<String> line = new ArrayList<>(List.of(LocalRun.JAVA, "-cp", HOME.resolve("jars") + "/*"));
        line.addAll(LocalRun.SHORT_LIVED);
        // as bin/spark-class says
        for (String opened : List.of("java.lang", "java.lang.invoke", "java.nio", "java.util", "java.util.concurrent",
                "sun.nio.ch")) {
            line.add("--add-opens=java.base/" + opened + "=ALL-UNNAMED");
        }
        line.addAll(Arrays.asList(words));
        ProcessBuilder builder = new ProcessBuilder(line).directory(folder.toFile()).redirectErrorStream(true)
                .redirectOutput(log(name).toFile());
        builder.environment().putAll(Map.of("SPARK_HOME", HOME.toString(), "SPARK_LOCAL_IP", LOOPBACK,
                "SPARK_SCALA_VERSION", "2.13", "SPARK_LOCAL_DIRS", folder.resolve("scratch").toString()));
        Process process = builder.start();
        all.add(process);
        return process;
    }

    private Path log(String name) {
        return folder.resolve(name + ".log");
    }

    /** What a process of this name has printed. */
    String told(String name) {
        try {
            return Files.readString(log(name));
        } catch (IOException e) {
            return e.toString();
        }
    }

    /** Ends a worker and its executor, at once. */
    void killWorker(int number) {
        end(workers.get(number));
    }

    private static void end(Process process) {
        List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
    }

    /** Waits as long as the process lives and is not too late. */
    static void await(Process process, BooleanSupplier goal, String what) throws InterruptedException {
        long begun = System.nanoTime();
        while (!goal.getAsBoolean()) {
            if (!process.isAlive() || System.nanoTime() - begun > PATIENCE) {
                throw new IllegalStateException(what + (process.isAlive() ? " takes too long" : " has ended"));
            }
            Thread.sleep(Duration.ofMillis(TICK).toMillis());
        }
    }

    @Override
    public void close() {
        all.forEach(Standalone::end);
    }
}
