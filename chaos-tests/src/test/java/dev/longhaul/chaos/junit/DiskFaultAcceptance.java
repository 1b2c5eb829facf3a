package dev.longhaul.chaos.junit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.fault.DiskTrouble;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A JUnit test must not pass on a disk fault that the product never met. */
@Tag("acceptance")
@Timeout(240)
@LonghaulCluster(system = "etcd", topology = "single-zone")
class DiskFaultAcceptance {
    @BeforeAll
    static void needsAnEngine() {
        Containers.setup();
    }

    @Test
    void aFaultThatChangesNoCallFailsTheTest(Faults faults) {
        faults.pause(Target.node(1));
        faults.apply(new Fault.Disk(Target.node(1), new DiskTrouble.IoError()));
        assertThatThrownBy(faults::heal).isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("did not take effect: node 1: no file was written");
    }
}
