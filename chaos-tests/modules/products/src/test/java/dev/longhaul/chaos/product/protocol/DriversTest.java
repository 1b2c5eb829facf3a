package dev.longhaul.chaos.product.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.chaos.product.descriptor.Template;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverPropertyInfo;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DriversTest {
    /** Somebody's driver, of which the process knows nothing. */
    public static final class Theirs implements Driver {
        @Override
        public Connection connect(String url, Properties info) {
            throw new UnsupportedOperationException("nobody connects here");
        }

        @Override
        public boolean acceptsURL(String url) {
            return url.startsWith("jdbc:theirs:");
        }

        @Override
        public DriverPropertyInfo[] getPropertyInfo(String url, Properties info) {
            return new DriverPropertyInfo[0];
        }

        @Override
        public int getMajorVersion() {
            return 1;
        }

        @Override
        public int getMinorVersion() {
            return 0;
        }

        @Override
        public boolean jdbcCompliant() {
            return false;
        }

        @Override
        public Logger getParentLogger() {
            return Logger.getLogger("theirs");
        }
    }

    @Test
    void aDriverOfTheClassPathIsFoundThoughTheJarWasCalledByItself(@TempDir Path folder) throws IOException {
        Path named = Files.createDirectories(folder.resolve("META-INF/services")).resolve("java.sql.Driver");
        Files.writeString(named, Theirs.class.getName());

        assertTrue(new Drivers(folder.toString()).takes("jdbc:theirs://127.0.0.1:1/kv"));
        assertFalse(new Drivers("").takes("jdbc:theirs://127.0.0.1:1/kv"));
    }

    @Test
    void anAddressThatNoDriverTakesIsToldWithWhatHelps() {
        Template address = Template.of("jdbc:theirs://${address}/kv?password=${secret.p|url}",
                List.of("address", "secret.p"));

        String missing = new Drivers("").missing(address).orElseThrow();
        assertTrue(missing.startsWith("needs a JDBC driver for jdbc:theirs, but none was found. Add the driver's jar"),
                missing);
        assertTrue(missing.endsWith("CLASSPATH=driver.jar longhaul ..."), missing);
    }

    @Test
    void aDatabaseOfTheProjectHasItsDriver() {
        for (String system : List.of("patroni", "postgres-standby")) {
            assertEquals(Optional.empty(), SystemFiles.load(system).missing());
        }
    }
}
