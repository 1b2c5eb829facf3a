package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.cluster.Containers;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Catch-up, node replacement and restore across continents, with more data than one request can carry. */
@Tag("acceptance")
@Timeout(900)
class DataSizeAcceptance {

    @ParameterizedTest
    @CsvSource({"longhaul, 500x100KB", "etcd, 500x100KB", "openbao, 500x100KB+mounts=20+leases=200+namespaces=10"})
    void everyKeyComesBack(String system, String fill, @TempDir Path runs) throws IOException {
        Containers.system(system.equals("longhaul") ? "etcd" : system);
        DataSizeIT.assertEveryKeyComesBack(runs, system, fill, "us-eu-ap");
    }
}
