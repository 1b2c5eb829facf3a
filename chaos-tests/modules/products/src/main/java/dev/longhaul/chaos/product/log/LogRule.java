package dev.longhaul.chaos.product.log;

import dev.longhaul.results.record.Role;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What a line of a log means.
 *
 * @param text is found in the line's message; its groups {@code self}, {@code term} and {@code leader} say more
 * @param after a message that has to have come before, since the rule was last true; empty for none
 * @param role that the node takes
 * @param term where the term stands in a line that is JSON, unless a group has it
 * @param begins whether it begins a term, in a system that counts none
 * @param leaderless whether the node says that it knows no leader
 * @param active whether it serves writes from now on
 * @param committed whether the first entry of its term is committed
 * @param steady whether its start is over, as far as it changes its timing
 */
public record LogRule(Pattern text, Optional<Pattern> after, Optional<Role> role,
        Optional<com.fasterxml.jackson.core.JsonPointer> term, boolean begins, boolean leaderless,
        Optional<Boolean> active,
        boolean committed, boolean steady) {}
