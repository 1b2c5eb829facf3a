package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.tool.advice.TunedProduct.Choice;
import dev.longhaul.results.record.Timeouts;
import java.util.List;
import java.util.Optional;

/**
 * Products that share their election timers, and what their vendors document about those timers. Every {@code rtt} is
 * the longest RTT between two voting nodes, in nanoseconds.
 */
interface ProductFamily {
    static List<ProductFamily> all() {
        return List.of(new EtcdRules(), new HashicorpRules());
    }

    /** The names of the products. */
    String name();

    /** Their shipped systems. */
    List<String> systems();

    /** The setting of a product that nobody has tuned. */
    Choice defaultChoice();

    /** The setting that has these timeouts, which the product must support. */
    Choice choice(Timeouts range);

    /** The setting that the vendor's documentation leads to. */
    Choice vendorChoice(long rtt);

    /** The settings that may be recommended, shortest first. They include the vendor's setting. */
    List<Choice> candidates(long rtt, boolean aggressive);

    /** The election timeout as the product's documentation counts it, in nanoseconds. */
    long electionTimeout(Choice choice);

    /** Whether a leader stops its heartbeats while its disk stalls. */
    boolean electsAfterDiskStall();

    /** A setting in a table or a sentence. */
    String label(Choice choice);

    /** The same where there is little room. */
    default String shortLabel(Choice choice) {
        return label(choice);
    }

    /** The vendor's rule, in sentences. */
    String rule(long rtt);

    /** A sentence that says how a setting departs from the vendor's rule, if it does. */
    Optional<String> departure(Choice choice, long rtt);

    /** One statement for each documented RTT limit that the topology exceeds. */
    List<String> exceededLimits(long rtt);

    /** For each product, where the setting belongs, a colon, and the text to copy. */
    List<String> changes(Choice choice);

    /** The addresses of the documents that state the rule and the limits. */
    List<String> sources();
}
