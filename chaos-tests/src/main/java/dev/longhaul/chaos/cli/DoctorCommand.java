package dev.longhaul.chaos.cli;

import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.chaos.runner.host.Doctor;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code longhaul doctor}: whether this machine is ready for a run. */
@Command(name = "doctor", mixinStandardHelpOptions = true, description = {
        "Checks Java, the container engine, images, network emulation, permissions, ports and host load.",
        "The exit code is 2 if a check fails. Warnings alone give exit code 0."}, footer = {
                "  longhaul doctor"})
final class DoctorCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(names = "--runs", paramLabel = "DIR", description = "Directory to check. Default: ${DEFAULT-VALUE}")
    private Path runs = Path.of("results/runs");

    @Option(names = "--build", description = "Builds the packet router's image if it is missing.")
    private boolean build;

    @Override
    public Integer call() throws InterruptedException {
        boolean ready = Doctor.examine(runs, build, spec.commandLine().getOut()::println);
        return (ready ? ExitCode.AS_WANTED : ExitCode.UNKNOWN).code();
    }
}
