package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.tool.manual.ControlDirectory;
import dev.longhaul.chaos.tool.manual.ControlSocket;
import dev.longhaul.chaos.tool.manual.Reply;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code longhaul fault}: sends its words to {@code longhaul up}, and prints the result. */
@Command(name = "fault", mixinStandardHelpOptions = true, description = {
        "Injects, heals or lists faults in the cluster of 'longhaul up'.",
        "Exit codes: 0 success, 2 invalid input or no cluster, 3 the fault had no effect or the cluster did not"
                + " recover, 4 harness failure."}, footer = {
                        "  longhaul fault kill bao1",
                        "  longhaul fault partition eu-west-1 for=30s",
                        "  longhaul fault region-loss us-east-1",
                        "  longhaul fault loss between=us-east-1,eu-west-1 rate=5%%",
                        "  longhaul fault slow leader delay=200ms links=into",
                        "  longhaul fault clean-restart bao1 image=openbao/openbao:2.7.2",
                        "  longhaul fault heal 2"})
final class FaultCommand implements Callable<Integer> {
    @Parameters(paramLabel = "WORD", arity = "0..*", description = {
            "FAULT TARGET [KEY=VALUE...] injects a fault, with the words and keys of a schedule's step. TARGET may be"
                    + " the name of a service, a node or a region.",
            "An operator step, such as stop, start, clean-restart or step-down, has the same form.",
            "'heal N' heals one fault. 'heal' heals all, and restarts every node that is down.",
            "'list', the default, shows the nodes and the active faults."})
    private List<String> words = List.of();

    @Option(names = "--name", paramLabel = "NAME", description = "The cluster, if several are up")
    private String name;

    @Override
    public Integer call() {
        Reply reply = ControlSocket.ask(ControlDirectory.ofUser(), Optional.ofNullable(name),
                Stream.concat(Stream.of(ControlSocket.FAULT), words.stream()).toList());
        if (reply.status() == Reply.DONE) {
            System.out.println(reply.text());
        } else {
            System.err.println("longhaul: " + reply.text());
        }
        return reply.status();
    }
}
