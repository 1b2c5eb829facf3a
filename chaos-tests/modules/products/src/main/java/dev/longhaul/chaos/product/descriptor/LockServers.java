package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.results.record.Timeouts;
import java.util.Optional;

/**
 * The servers in a Compose project that hold another product's leader lock, such as Patroni's etcd.
 *
 * @param count how many the project runs
 * @param members the size of their cluster, which their own settings can extend beyond the project
 * @param timeouts the shortest among them; empty if their settings are unclear
 */
public record LockServers(String product, int count, int members, Optional<Timeouts> timeouts) {}
