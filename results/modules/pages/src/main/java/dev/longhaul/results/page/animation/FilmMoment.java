package dev.longhaul.results.page.animation;

import java.util.List;

/**
 * Something that happened, in words.
 *
 * @param text one to three sentences
 * @param lines of the run directory that tell it, as their files spell them
 * @param key whether a printed strip has it
 */
record FilmMoment(long t, String text, List<String> lines, boolean key) {
    FilmMoment {
        lines = List.copyOf(lines);
    }
}
