package dev.longhaul.regions;

import dev.longhaul.regions.Silences.Gap;
import dev.longhaul.text.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What one site's recording holds. Times are milliseconds. */
final class SiteRecording {
    private static final int MOST_DISTURBANCES = 500_000;
    private static final int MOST_PEERS = 1000;

    final Path file;
    final ObservedTime observed = new ObservedTime();
    final List<Gap> pauses = new ArrayList<>();
    final List<Gap> stalls = new ArrayList<>();
    final String site;
    private final Map<String, Link> links = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private int disturbances;

    /**
     * What arrived from one peer.
     *
     * @param rtts for how long each RTT was the median
     */
    record Link(ObservedTime periods, List<Gap> silences, TreeMap<Double, Long> rtts) {
        double medianRtt() {
            long left = rtts.values().stream().mapToLong(Long::longValue).sum() / 2;
            for (Map.Entry<Double, Long> rtt : rtts.entrySet()) {
                left -= rtt.getValue();
                if (left < 0) {
                    return rtt.getKey();
                }
            }
            return rtts.lastKey();
        }
    }

    /** @throws ProfileException if the file is damaged or empty */
    SiteRecording(Path file) {
        this.file = file;
        try (InputStream in = ProfileException.told(() -> TextFile.open(file))) {
            site = RecordingFile.read(file.toString(), in, this::add).site();
        } catch (IOException unreadable) {
            throw new ProfileException(file + ": cannot be read (" + unreadable.getMessage() + "). Check the disk.");
        }
        if (observed.length() == 0) {
            throw new ProfileException(file + ": the recording is empty. Run 'longhaul record' for longer, and copy"
                    + " the file again.");
        }
    }

    private void add(RecordingLine line) {
        Gap gap = new Gap(line.start(), line.shortest(), line.longest());
        switch (line.type()) {
            case HOST -> observed.add(line.start(), line.end());
            case LINK -> {
                link(line).periods().add(line.start(), line.end());
                link(line).rtts().merge(line.rtt(), line.longest(), Long::sum);
            }
            case SILENCE -> link(line).silences().add(gap);
            case PAUSE -> pauses.add(gap);
            default -> stalls.add(gap);
        }
        if (!line.type().isPeriod() && ++disturbances > MOST_DISTURBANCES || links.size() > MOST_PEERS) {
            throw new ProfileException(file + ": the recording has more than " + MOST_DISTURBANCES
                    + " disturbances or " + MOST_PEERS + " peers. Keep only its first lines.");
        }
    }

    private Link link(RecordingLine line) {
        return links.computeIfAbsent(line.peer(),
                peer -> new Link(new ObservedTime(), new ArrayList<>(), new TreeMap<>()));
    }

    /** Empty if the two recorders never heard each other. */
    Optional<Link> link(String peer) {
        return Optional.ofNullable(links.get(peer)).filter(link -> link.periods().length() > 0);
    }
}
