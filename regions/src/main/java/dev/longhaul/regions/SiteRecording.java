package dev.longhaul.regions;

import dev.longhaul.regions.Silences.Gap;
import dev.longhaul.text.BadFile;
import dev.longhaul.text.TextFile;
import dev.longhaul.text.yaml.ProfileException;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
    private final Map<String, Long> firstConnections = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    /** A file that was appended to an earlier copy repeats its lines. */
    private final Set<RecordingLine> seen = new HashSet<>();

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
        try (Reader in = TextFile.openText(file)) {
            site = RecordingFile.read(file.toString(), in, this::add).site();
        } catch (ProfileException damaged) {
            throw damaged;
        } catch (BadFile notText) {
            throw new ProfileException(notText.getMessage());
        } catch (IOException unreadable) {
            throw new ProfileException(
                    file + ": cannot be read (" + unreadable.getMessage() + "). Copy the file again.");
        }
        if (observed.length() == 0) {
            throw new ProfileException(file + ": the recording is empty. Run 'longhaul record' for longer, and copy"
                    + " the file again.");
        }
    }

    private void add(RecordingLine line) {
        if (!line.type().isPeriod() && !seen.add(line)) {
            return;
        }
        Gap gap = new Gap(line.start(), line.shortest(), line.longest());
        switch (line.type()) {
            case HOST -> observed.add(line.start(), line.end());
            case LINK -> {
                boolean repeated = link(line).periods().contains((line.start() + line.end()) / 2)
                        && link(line).rtts().containsKey(line.rtt());
                link(line).periods().add(line.start(), line.end());
                link(line).rtts().merge(line.rtt(), repeated ? 0 : line.longest(), Long::sum);
            }
            case CONNECTION -> firstConnections.merge(line.peer(), line.start(), Math::min);
            case SILENCE -> link(line).silences().add(gap);
            case PAUSE -> pauses.add(gap);
            default -> stalls.add(gap);
        }
        if (seen.size() > MOST_DISTURBANCES || Math.max(links.size(), firstConnections.size()) > MOST_PEERS) {
            throw new ProfileException(file + ": the recording has more than " + MOST_DISTURBANCES
                    + " disturbances or " + MOST_PEERS + " peers. Keep only its first lines.");
        }
    }

    private Link link(RecordingLine line) {
        return links.computeIfAbsent(line.peer(),
                peer -> new Link(new ObservedTime(), new ArrayList<>(), new TreeMap<>()));
    }

    /** For how long the link to a peer was observed before it had a long-lived connection. */
    long withoutConnection(String peer) {
        ObservedTime before = new ObservedTime();
        before.add(0, firstConnections.getOrDefault(peer, RecordingLine.LATEST));
        return link(peer).map(link -> link.periods().intersection(before).length()).orElse(0L);
    }

    /** Empty if the two recorders never heard each other. */
    Optional<Link> link(String peer) {
        return Optional.ofNullable(links.get(peer)).filter(link -> link.periods().length() > 0);
    }
}
