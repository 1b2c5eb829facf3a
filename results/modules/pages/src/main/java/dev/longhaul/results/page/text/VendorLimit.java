package dev.longhaul.results.page.text;

import dev.longhaul.results.figure.RoundTrips;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Setting;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.ImageRecord;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.ServiceInstance;
import dev.longhaul.results.record.SystemRecord;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The longest RTT that a vendor recommends for a product.
 *
 * @param rtt in milliseconds
 * @param label names the limit in a chart
 * @param source the title of the vendor's document
 */
public record VendorLimit(double rtt, String label, String explanation, String source, String url) {
    private static final double VAULT_RTT = 8;
    private static final double CONSUL_RTT = 50;
    private static final double ETCD_RTTS_PER_TIMEOUT = 10;
    private static final double MILLISECOND = 1e6;
    private static final Pattern PRODUCT = Pattern.compile("(?:.*/)?(openbao|vault|consul|etcd)[:@].*");

    /** Returns a sentence if a cluster's nodes are farther apart than their vendor allows. */
    public static Optional<String> exceeded(Facts facts, Cell cell) {
        RunHeader.WorldRecord topology = facts.world(cell.world()).orElseThrow();
        // The limits are for a product's own consensus, which a database or a project's files may replace.
        boolean hasOnlyNodes = ServiceInstance.of(facts.header(), topology, cell).stream()
                .allMatch(one -> one.kind().equals(ServiceInstance.NODE));
        List<ImageRecord> images = facts.header().system(cell).map(SystemRecord::images).orElse(List.of());
        Matcher product = PRODUCT.matcher(images.isEmpty() ? "" : images.getFirst().name());
        if (!hasOnlyNodes || !product.matches()) {
            return Optional.empty();
        }
        VendorLimit limit = of(new Setting(product.group(1), cell.timeouts())).orElseThrow();
        long rtt = RoundTrips.betweenNodes(topology).longest();
        if (rtt <= limit.rtt * MILLISECOND) {
            return Optional.empty();
        }
        return Optional.of("The RTT of " + Numbers.duration(rtt) + " between nodes exceeds " + limit.label + ", "
                + Numbers.significant(limit.rtt) + " ms."
                + (product.group(1).equals("openbao")
                        ? " OpenBao, its fork, has no known limit, so ask for written support."
                        : ""));
    }

    public static Optional<VendorLimit> of(Setting setting) {
        if (setting.system().equals("etcd")) {
            double rtt = setting.timeouts().min() / MILLISECOND / ETCD_RTTS_PER_TIMEOUT;
            return Optional.of(new VendorLimit(rtt, "etcd’s guideline",
                    "etcd recommends an election timeout of at least 10 times the RTT, so the timeout tested here "
                            + "suits RTTs up to " + Numbers.significant(rtt) + " ms.",
                    "etcd, Tuning", "https://etcd.io/docs/v3.6/tuning/"));
        }
        if (setting.system().equals("consul")) {
            return Optional.of(new VendorLimit(CONSUL_RTT, "HashiCorp’s limit",
                    "HashiCorp requires an average RTT below 50 ms between Consul servers.",
                    "HashiCorp, Server resource requirements reference",
                    "https://developer.hashicorp.com/consul/docs/reference/architecture/server"));
        }
        boolean vault = setting.system().equals("vault");
        if (!vault && !setting.system().startsWith("openbao")) {
            return Optional.empty();
        }
        return Optional.of(new VendorLimit(VAULT_RTT, vault ? "HashiCorp’s limit" : "HashiCorp’s limit for Vault",
                "HashiCorp requires less than 8 ms of latency between the zones of a Vault cluster, and advises "
                        + "against clusters that span regions."
                        + (vault ? "" : " OpenBao is a fork of Vault and has no known RTT limit of its own."),
                "HashiCorp, Vault with Integrated Storage Reference Architecture",
                "https://learn.hashicorp.com/vault/operations/raft-reference-architecture"));
    }
}
