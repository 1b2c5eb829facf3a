package dev.longhaul.chaos.cli;

import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.ProtocolsReport;
import dev.longhaul.results.page.study.ProtocolsPage;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code longhaul protocols DIR1 DIR2}: systems with a leader beside such without one, for both uses of keys. */
@Command(name = "protocols", mixinStandardHelpOptions = true, description = {
        "Compares the latency and downtime of leader-based and leaderless systems."}, footer = {
                "  longhaul protocols results/runs/SHARED-KEYS results/runs/OWN-KEYS"})
final class ProtocolsCommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "DIR1", description = "A run in which all regions use the same keys.")
    private Path shared;

    @Parameters(index = "1", paramLabel = "DIR2", description = "A run with the same settings, plus -Dclient.keys=own.")
    private Path own;

    @Option(names = "--out", paramLabel = "FILE", description = "The page to write. Default: DIR2/protocols.html")
    private Path out;

    @Override
    public Integer call() throws Exception {
        Run withSharedKeys = RunReader.read(shared);
        Run withOwnKeys = RunReader.read(own);
        Path file = out == null ? own.resolve("protocols.html") : out;
        Writable.file("--out", file);
        Analysis first = Analysis.of(withSharedKeys);
        Analysis second = Analysis.of(withOwnKeys);
        Path page = ProtocolsReport.write(first, second, file);
        System.out.println(new ProtocolsPage(first, second).title());
        System.out.println("protocols: " + page.toAbsolutePath().normalize());
        return 0;
    }
}
