package dev.longhaul.results.figure.trial;

import dev.longhaul.results.figure.statistics.Sample;
import java.util.List;

/**
 * What one trial showed about split-brain.
 *
 * @param tested whether a client could reach an old leader after its successor was elected
 */
public record StaleLeaders(List<SplitWindow> windows, boolean tested) {
    public static final StaleLeaders NONE = new StaleLeaders(List.of(), false);

    /** Returns what clients saw in all windows. */
    public ClientView seen() {
        return windows.stream().map(SplitWindow::seen).reduce(ClientView.NOTHING, ClientView::plus);
    }

    /** Returns the periods in which two nodes answered as leader. */
    public Sample served() {
        return windows.stream().map(SplitWindow::servedTime).reduce(Sample.EMPTY, Sample::plus);
    }

    /** Returns the periods in which two nodes had the role of leader. */
    public Sample overlaps() {
        return windows.stream().map(SplitWindow::overlap).reduce(Sample.EMPTY, Sample::plus);
    }
}
