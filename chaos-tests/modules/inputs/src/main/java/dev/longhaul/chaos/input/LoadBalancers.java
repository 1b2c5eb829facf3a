package dev.longhaul.chaos.input;

import dev.longhaul.text.yaml.Fields;
import java.util.regex.Pattern;

/** Recognizes a user's own load balancer in a study, so that the error says how to test it. */
final class LoadBalancers {
    static final String FIX = "A load balancer of your own runs only in a Compose project. Run 'longhaul init"
            + " compose.yaml', and name the file that it writes as the candidate. To tune the HAProxy of a shipped"
            + " deployment, use 'settings'.";

    private static final Pattern NAME = Pattern.compile(
            "(?i)(load[-_ ]?)?balancers?|lb|(ha)?proxy|nginx|envoy|traefik|keepalived|f5|vip|ingress");

    private LoadBalancers() {
    }

    static boolean isOne(String name) {
        return NAME.matcher(name).matches();
    }

    static void refuseKeys(Fields fields) {
        for (String key : fields.keys()) {
            if (isOne(key)) {
                throw fields.error(key, "unknown key. " + FIX);
            }
        }
    }

    /** Refuses a file such as haproxy.cfg. */
    static void refuseValue(Fields fields, String key) {
        String word = fields.text(key);
        if (isOne(word.replaceFirst(".*/", "").replaceFirst("\\.(cfg|conf)$", ""))) {
            throw fields.error(key, "'" + word + "' configures a load balancer. " + FIX);
        }
    }
}
