package dev.longhaul.chaos.tool.spark;

import dev.longhaul.text.BadFile;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Decides where the driver listens, and whether secrets may travel to the workers.
 *
 * @param site the user's Spark settings
 */
record SparkNetwork(Map<String, String> site) {
    private static final String HOST = "spark.driver.host";
    private static final String BIND = "spark.driver.bindAddress";
    private static final String CRYPTO = "spark.network.crypto.enabled";
    private static final String LOOPBACK = "127.0.0.1";
    private static final Pattern LOCAL_MASTER = Pattern
            .compile("local(\\[.*])?|spark://(localhost|127(\\.\\d+){3}|\\[::1]):\\d+");

    /**
     * Returns the settings that keep the driver's ports on loopback. Spark would bind the address of the host's name.
     *
     * @throws BadFile if the master is remote, and the user has named no address
     */
    Map<String, String> driverAddress(Map<String, String> environment) {
        if (site.containsKey(HOST) || site.containsKey(BIND) || environment.containsKey("SPARK_LOCAL_IP")) {
            return Map.of();
        }
        if (!isLocal()) {
            throw new BadFile("the Spark master " + master() + " needs open ports on this machine. To allow that, name"
                    + " the address at which the workers reach it: spark-submit --conf " + HOST + "=ADDRESS.");
        }
        return Map.of(HOST, LOOPBACK, BIND, LOOPBACK);
    }

    /** @throws BadFile if data would leave this machine unencrypted, and the user has not chosen that */
    void requireEncryption() {
        if (isLocal() || isEncrypted() || is(CRYPTO, "false")) {
            return;
        }
        throw new BadFile("Spark would send your files, secrets and logs unencrypted to and from the workers of "
                + master() + ". Set spark.authenticate=true, spark.authenticate.secret and " + CRYPTO + "=true on"
                + " all machines. To send them unencrypted, use spark-submit --conf " + CRYPTO + "=false.");
    }

    private boolean isEncrypted() {
        if (is("spark.ssl.rpc.enabled", "true")) {
            return true;
        }
        // Spark ignores these two settings without authentication.
        boolean cipher = is(CRYPTO, "true") || is("spark.authenticate.enableSaslEncryption", "true");
        return cipher && is("spark.authenticate", "true");
    }

    private boolean isLocal() {
        return LOCAL_MASTER.matcher(master()).matches();
    }

    private String master() {
        return site.getOrDefault("spark.master", "");
    }

    private boolean is(String key, String value) {
        return site.getOrDefault(key, "").strip().equalsIgnoreCase(value);
    }
}
