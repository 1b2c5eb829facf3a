package dev.longhaul.results.page.study;

import dev.longhaul.results.page.document.Setting;
import java.util.Optional;

/**
 * The longest RTT that a vendor recommends for a product.
 *
 * @param rtt in milliseconds
 * @param label names the limit in a chart
 * @param source the title of the vendor's document
 */
record VendorLimit(double rtt, String label, String explanation, String source, String url) {
    private static final double VAULT_RTT = 8;
    private static final double CONSUL_RTT = 50;
    private static final double ETCD_RTTS_PER_TIMEOUT = 10;
    private static final double MILLISECOND = 1e6;

    static Optional<VendorLimit> of(Setting setting) {
        if (setting.system().equals("etcd")) {
            double rtt = setting.timeouts().min() / MILLISECOND / ETCD_RTTS_PER_TIMEOUT;
            return Optional.of(new VendorLimit(rtt, "etcd’s guideline",
                    "etcd recommends an election timeout of at least 10 times the RTT, so the timeout tested here "
                            + "suits RTTs up to " + RttCharts.milliseconds(rtt) + ".",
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
