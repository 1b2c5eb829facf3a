/**
 * What a safety check answers, and the violations that it found.
 *
 * <p>Start at {@link dev.longhaul.results.safety.answer.CheckResult}.
 */
package dev.longhaul.results.safety.answer;
