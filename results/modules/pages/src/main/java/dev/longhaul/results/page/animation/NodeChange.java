package dev.longhaul.results.page.animation;

import dev.longhaul.results.record.RunEvent;
import java.util.List;
import java.util.Optional;

/** What one node reported with one stamp, and what was known of it before and after. */
record NodeChange(long t, int node, Standing before, Standing after, List<RunEvent> events) {
    <T extends RunEvent> Optional<T> one(Class<T> type) {
        return all(type).stream().reduce((first, last) -> last);
    }

    <T extends RunEvent> List<T> all(Class<T> type) {
        return events.stream().filter(type::isInstance).map(type::cast).toList();
    }
}
