package dev.longhaul.chaos.container;

import java.util.Optional;

/**
 * A network of a Compose project.
 *
 * @param subnet in CIDR notation; empty if the engine may choose
 * @param gateway the engine's own address; empty for the first address of the subnet
 */
public record NetworkPlan(String name, Optional<String> subnet, Optional<String> gateway) {}
