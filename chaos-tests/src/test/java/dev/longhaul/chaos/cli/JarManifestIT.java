package dev.longhaul.chaos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Test;

class JarManifestIT {
    @Test
    void theJarAllowsNativeAccessSoThatNewerJavaVersionsDoNotWarn() throws IOException {
        try (JarFile jar = new JarFile("target/longhaul.jar")) {
            assertEquals("ALL-UNNAMED", jar.getManifest().getMainAttributes().getValue("Enable-Native-Access"));
        }
    }
}
