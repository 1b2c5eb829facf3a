package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.system.DescribedSystem;
import dev.longhaul.chaos.system.RecoveryScript;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code longhaul steps}: what people do for a system after a fault, as a script for machines of their own. Runs nothing. */
@Command(name = "steps", mixinStandardHelpOptions = true, description = {
        "Prints a system's manual recovery steps as a commented shell script.",
        "Runs nothing. Adapt the script to your own hosts."}, footer = {
                "  longhaul steps openbao-replica"})
final class StepsCommand implements Callable<Integer> {
    @Parameters(paramLabel = "SYSTEM", description = "A name from 'longhaul systems', or a descriptor file.")
    private String system = "";

    @Override
    public Integer call() {
        System.out.print(RecoveryScript.of(DescribedSystem.load(system).descriptor()));
        return 0;
    }
}
