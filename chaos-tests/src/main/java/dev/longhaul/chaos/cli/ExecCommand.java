package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.tool.manual.RegionCommand;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code longhaul exec}: a user's command as a client of {@code longhaul up}. */
@Command(name = "exec", mixinStandardHelpOptions = true, modelTransformer = ExecCommand.Verbatim.class, description = {
        "Runs a command in a client region of the cluster of 'longhaul up'.",
        "The command gets a new container, in which service names resolve and the region's links apply. The secrets"
                + " of the setup are in the variables LONGHAUL_SECRET_*. The exit code is the command's, or 125 if its"
                + " container could not start."}, footer = {
                        "  longhaul exec eu-west-1 -- sh",
                        "  longhaul exec us-east-1 --image my-app:latest -- my-app --server haproxy:8200"})
final class ExecCommand implements Callable<Integer> {
    /** The code of {@code docker run} for its own failures, which commands rarely use. */
    private static final int NOT_STARTED = 125;

    @Parameters(index = "0", paramLabel = "REGION", description = "A client region of the topology")
    private String region;

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "COMMAND", description = "The program and its arguments,"
            + " after --. The program replaces the image's entry point.")
    private List<String> command;

    @Option(names = "--image", paramLabel = "IMAGE", description = "An image, or a service whose image to use."
            + " 'longhaul up' prints the default.")
    private String image = "";

    @Option(names = "--name", paramLabel = "NAME", description = "The cluster, if several are up")
    private String name;

    /** Keeps picocli from replacing an argument such as curl's {@code @body.json} with the content of that file. */
    static final class Verbatim implements IModelTransformer {
        @Override
        public CommandSpec transform(CommandSpec command) {
            command.parser().expandAtFiles(false);
            return command;
        }
    }

    @Override
    public Integer call() throws InterruptedException {
        try {
            return RegionCommand.run(Optional.ofNullable(name), region, image, command);
        } catch (IOException failed) {
            System.err.println("longhaul: " + failed.getMessage());
            return NOT_STARTED;
        }
    }
}
