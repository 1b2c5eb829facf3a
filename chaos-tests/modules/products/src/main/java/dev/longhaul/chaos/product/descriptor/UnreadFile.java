package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.chaos.product.tuning.FileKinds;
import dev.longhaul.chaos.product.tuning.Source;
import dev.longhaul.chaos.product.tuning.Terms;
import dev.longhaul.chaos.product.tuning.Tuning;
import dev.longhaul.text.BadFile;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The error for a file in which Longhaul finds no settings. It says how to pass them, and quotes nothing. */
final class UnreadFile {
    /** The syntax error of any other file only shows that it is in another language. */
    private static final Pattern PARSED = Pattern.compile("(?i).*\\.(ya?ml|json|hcl|j2|tm?pl|erb)");

    private UnreadFile() {
    }

    static BadFile error(Source file) {
        String reason = "";
        try {
            if (PARSED.matcher(file.name()).matches()) {
                FileKinds.requireReadable(file);
            }
        } catch (BadFile malformed) {
            reason = " " + malformed.getMessage();
        }
        return new BadFile(
                file.name() + ": Longhaul found no settings that it can read in this file. " + hint(file) + reason);
    }

    private static String hint(Source file) {
        if (FileKinds.isProject(file) && !FileKinds.isCompose(file)) {
            return "It looks like one of Longhaul's own. For a topology, use --regions FILE.";
        }
        Optional<String> system = SystemFiles.names().stream()
                .filter(name -> file.name().matches("(?i)(.*[/\\\\])?" + Pattern.quote(name) + "\\b[^/\\\\]*"))
                .filter(name -> !name.equals(SystemFiles.OWN))
                .filter(name -> SystemFiles.load(name).timing().flatMap(Timing::settings).isEmpty()).findFirst();
        if (system.isPresent()) {
            return "It knows no timing settings of " + system.get() + ", but 'longhaul run --systems " + system.get()
                    + "' tests that product's defaults.";
        }
        List<Tuning> products = TuningFiles.SHIPPED.packed().stream().map(TuningFiles::named).toList();
        return products.stream().filter(product -> product.mentions(file) > 0)
                .max(Comparator.comparingLong(product -> product.mentions(file)))
                .map(product -> "If it configures " + product.title() + ", pass your values in place of the file, as in"
                        + " 'longhaul advise --timeouts " + Terms.text(product.defaults()) + "'.")
                .orElse("It reads the files, flags and variables of OpenBao, Vault, Consul, etcd, Patroni, ZooKeeper"
                        + " and Sentinel. Or pass your values, as in 'longhaul advise --timeouts"
                        + " election-timeout=2500'. For a topology, use --regions FILE.");
    }
}
