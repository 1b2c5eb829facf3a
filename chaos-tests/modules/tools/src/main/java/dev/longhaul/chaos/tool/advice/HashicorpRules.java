package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.chaos.product.descriptor.Timing;
import dev.longhaul.chaos.tool.advice.TunedProduct.Choice;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.record.Timeouts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The rules for OpenBao, Vault and Consul. All three use hashicorp/raft and scale its timers with one multiplier. */
final class HashicorpRules implements ProductFamily {
    private static final long VAULT_RTT = 8_000_000;
    private static final long CONSUL_RTT = 50_000_000;

    private final Timing timing = SystemFiles.load("openbao").timing().orElseThrow();
    private final List<Choice> choices = TunedProduct.openBao().choices();

    private final String name;

    HashicorpRules() {
        this("OpenBao, Vault and Consul");
    }

    /** @param name the products that the advice is for */
    HashicorpRules(String name) {
        this.name = name;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Choice defaultChoice() {
        return Choice.of(timing, timing.usual());
    }

    @Override
    public List<String> systems() {
        return List.of("openbao", "vault", "consul");
    }

    @Override
    public Choice choice(Timeouts range) {
        return Choice.of(timing, range);
    }

    @Override
    public Choice vendorChoice(long rtt) {
        return choices.get(0);
    }

    /** The vendors recommend the lowest multiplier, so aggressive advice has no further settings. */
    @Override
    public List<Choice> candidates(long rtt, boolean aggressive) {
        return choices;
    }

    @Override
    public long electionTimeout(Choice choice) {
        return choice.timeouts().min();
    }

    private long multiplier(Choice choice) {
        return electionTimeout(choice) / timing.step();
    }

    @Override
    public boolean electsAfterDiskStall() {
        return false;
    }

    @Override
    public String label(Choice choice) {
        return "multiplier " + multiplier(choice);
    }

    @Override
    public String rule(long rtt) {
        return "These products scale all their Raft timeouts by one setting, the multiplier. The vendors recommend "
                + "multiplier 1 for production. Consul's documentation suggests a higher multiplier for networks with "
                + "high latency.";
    }

    @Override
    public Optional<String> departure(Choice choice, long rtt) {
        return choice.equals(vendorChoice(rtt))
                ? Optional.empty()
                : Optional.of("This setting departs from the vendors' recommendation.");
    }

    @Override
    public List<String> exceededLimits(long rtt) {
        List<String> limits = new ArrayList<>();
        if (rtt >= VAULT_RTT && name.contains("Vault")) {
            limits.add("Vault's reference architecture asks for less than " + Numbers.duration(VAULT_RTT)
                    + " between zones. OpenBao, a fork of Vault, has no known RTT limit of its own.");
        }
        if (rtt >= CONSUL_RTT && name.contains("Consul")) {
            limits.add("Consul requires an average RTT below " + Numbers.duration(CONSUL_RTT) + ".");
        }
        return limits;
    }

    /** Outside its block, the key is an error in Consul, and OpenBao ignores it with only a warning. */
    @Override
    public List<String> changes(Choice choice) {
        return List.of("OpenBao and Vault, in the existing storage \"raft\" block: " + choice.words(),
                "Consul, at the top level: performance { raft_multiplier = " + multiplier(choice) + " }");
    }

    @Override
    public List<String> sources() {
        return List.of("https://openbao.org/docs/configuration/storage/raft",
                "https://developer.hashicorp.com/vault/docs/configuration/storage/raft",
                "https://learn.hashicorp.com/vault/day-one/raft-reference-architecture",
                "https://developer.hashicorp.com/consul/docs/reference/architecture/server");
    }
}
