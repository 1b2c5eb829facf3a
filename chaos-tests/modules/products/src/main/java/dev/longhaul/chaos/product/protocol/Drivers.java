package dev.longhaul.chaos.product.protocol;

import dev.longhaul.chaos.product.descriptor.Libraries;
import dev.longhaul.chaos.product.descriptor.Template;
import java.io.File;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Connects by the JDBC driver that takes an address: one that came with this process, one of the descriptor's libraries, or one that the variable
 * {@code CLASSPATH} names, which {@code java -jar} passes over.
 */
final class Drivers {
    /** By class path: a driver is loaded once. */
    private static final Map<String, Drivers> FOUND = new ConcurrentHashMap<>();

    private final List<Driver> further = new ArrayList<>();

    /** @param path files between colons, as Java takes them */
    Drivers(String path) {
        URL[] files = Arrays.stream(path.split(File.pathSeparator)).filter(file -> !file.isBlank()).map(Drivers::url)
                .toArray(URL[]::new);
        if (files.length > 0) {
            ServiceLoader.load(Driver.class, new URLClassLoader(files, Drivers.class.getClassLoader()))
                    .forEach(further::add);
        }
    }

    private static URL url(String file) {
        try {
            return Path.of(file).toUri().toURL();
        } catch (MalformedURLException impossible) {
            throw new IllegalArgumentException("the CLASSPATH entry " + file + " is not a valid file path", impossible);
        }
    }

    static Drivers of(Libraries libraries) {
        return FOUND.computeIfAbsent(libraries.classPath(System.getenv().getOrDefault("CLASSPATH", "")), Drivers::new);
    }

    Connection connect(String url) throws SQLException {
        Optional<Driver> other = further(url);
        return other.isPresent() ? other.get().connect(url, new Properties()) : DriverManager.getConnection(url);
    }

    /** What is said of a system whose address no driver takes: it would else seem never to answer. */
    Optional<String> missing(Template connect) {
        String url = connect.text().replace("${address}", "127.0.0.1:1").replaceAll("\\$\\{[^}]*}", "x");
        return takes(url)
                ? Optional.empty()
                : Optional.of("needs a JDBC driver for " + url.replaceFirst("^(jdbc:[^:]*).*", "$1")
                        + ", but none was found. Add the driver's jar or Maven coordinates to 'clients.libraries' in the"
                        + " descriptor, or start Longhaul with CLASSPATH=driver.jar longhaul ...");
    }

    boolean takes(String url) {
        return DriverManager.drivers().anyMatch(driver -> takes(driver, url)) || further(url).isPresent();
    }

    /** Those that came with the process go first. */
    private Optional<Driver> further(String url) {
        return further.isEmpty() || DriverManager.drivers().anyMatch(driver -> takes(driver, url))
                ? Optional.empty()
                : further.stream().filter(driver -> takes(driver, url)).findFirst();
    }

    private static boolean takes(Driver driver, String url) {
        try {
            return driver.acceptsURL(url);
        } catch (SQLException no) {
            return false;
        }
    }
}
