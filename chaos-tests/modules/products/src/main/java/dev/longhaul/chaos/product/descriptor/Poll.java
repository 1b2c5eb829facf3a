package dev.longhaul.chaos.product.descriptor;

import com.fasterxml.jackson.core.JsonPointer;
import java.util.Optional;

/**
 * A request that is made of each node again and again, for what its log does not say.
 *
 * @param every nanoseconds from one request to the next; what it finds is not known more exactly than that
 * @param when of which answers the rest is true
 * @param leader where the name or address of the node that leads stands
 */
public record Poll(Ask ask, long every, Condition when, Optional<JsonPointer> leader) {}
