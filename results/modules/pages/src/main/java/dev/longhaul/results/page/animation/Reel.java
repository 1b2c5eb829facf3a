package dev.longhaul.results.page.animation;

import dev.longhaul.results.figure.statistics.Span;
import java.util.List;

/** What a page plays and a strip prints, whoever is on the map. */
interface Reel {
    /** What is shown. */
    Span span();

    /** In order of time, the first one at the begin. */
    List<FilmMoment> moments();

    /** How many lesser moments are not told, because there are too many. */
    int leftOut();

    /** A moment as the page counts time. */
    String clock(long t);
}
