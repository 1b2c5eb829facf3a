package dev.longhaul.results.safety.history;

/**
 * A value of EDN that is only compared: a ratio, a character, {@code ##NaN}, or a token of another language.
 *
 * @param text as it was written
 */
record Literal(String text) {
    @Override
    public String toString() {
        return text;
    }
}
