package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.input.SystemChoice;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.product.cluster.RecoveryScript;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.trial.procedure.RunbookText;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code longhaul steps}: what people do for a system after a fault, as a script for machines of their own. Runs nothing. */
@Command(name = "steps", mixinStandardHelpOptions = true, description = {
        "Prints a system's runbooks and its manual recovery script.",
        "Runs nothing. Adapt the script to your own hosts."}, footer = {
                "  longhaul steps etcd",
                "  longhaul steps openbao-replica"})
final class StepsCommand implements Callable<Integer> {
    @Parameters(paramLabel = "SYSTEM", description = "A name from 'longhaul systems', or a descriptor file.")
    private String system = "";

    @Override
    public Integer call() {
        DescribedSystem loaded = DescribedSystem.load(system);
        SystemDescriptor descriptor = loaded.descriptor();
        String runbook = descriptor.procedures().named().isEmpty()
                ? ""
                : RunbookText.of(descriptor, new SystemChoice(Optional.of(loaded), List.of()).services());
        System.out.print(descriptor.steps().isEmpty() && !runbook.isEmpty()
                ? runbook
                : RecoveryScript.of(descriptor) + runbook.replaceAll("(?m)^(?=.)", "# "));
        return 0;
    }
}
