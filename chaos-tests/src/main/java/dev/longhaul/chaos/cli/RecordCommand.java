package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.runner.StopSignal;
import dev.longhaul.chaos.tool.recorder.Recorder;
import dev.longhaul.regions.RecordingFile;
import dev.longhaul.regions.RecordingLine;
import dev.longhaul.text.BadFile;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code longhaul record}: records the disturbances of one site. */
@Command(name = "record", mixinStandardHelpOptions = true, description = {
        "Records a site's RTTs, network silences, host pauses and disk stalls.",
        "Run it for some days on one host at each site. Then list the files under 'recordings' in a topology. It"
                + " needs no root, no container engine and no synchronized clocks."}, footer = {
                        "  longhaul record --site fra --listen 10.0.1.5:7400 --peer ams=10.0.2.5:7400"})
final class RecordCommand implements Callable<Integer> {
    private static final int MOST_PEERS = 16;
    private static final long MEGABYTE = 1_000_000;
    private static final Pattern ADDRESS = Pattern.compile("(\\[[\\w:.%]+]|[\\w.-]+):(\\d{1,5})");

    @Option(names = "--site", paramLabel = "NAME", required = true, description = "This site's name in the topology")
    private String site;

    @Option(names = "--listen", paramLabel = "HOST:PORT", required = true, description = "The address of this host"
            + " on which to listen, and from which to connect")
    private String listen;

    @Option(names = "--peer", paramLabel = "NAME=HOST:PORT", required = true, split = ",", description = "Another"
            + " site's recorder. Repeat the option for each site.")
    private List<String> peers;

    @Option(names = "--out", paramLabel = "FILE", description = "The recording, which is resumed if it exists. The"
            + " fsyncs go to its disk. Default: NAME.rec")
    private Path out;

    @Option(names = "--for", paramLabel = "DURATION", description = "Stops after this time, such as 7d. Default:"
            + " runs until Ctrl-C")
    private Duration duration = Duration.ofNanos(Long.MAX_VALUE);

    @Option(names = "--max-mb", paramLabel = "N", description = "Stops when the file reaches this size in MB."
            + " Default: 100")
    private int megabytes = 100;

    @Override
    public Integer call() throws Exception {
        Recorder.Options options = options();
        Recorder recorder = new Recorder(options, System.out::println);
        return StopSignal.answered(recorder::stop, () -> {
            if (!recorder.run()) {
                throw new BadFile(options.file() + ": the recording has reached its limit of " + megabytes
                        + " MB, and can be used as it is. To continue it, raise --max-mb.");
            }
            System.out.println("Saved " + options.file() + ". List it under 'recordings' in a topology file.");
            return 0;
        });
    }

    private Recorder.Options options() {
        checkName("--site", site, site);
        if (megabytes < 1 || megabytes * MEGABYTE > RecordingFile.MOST_BYTES) {
            throw new BadOption("--max-mb", Integer.toString(megabytes),
                    "use a size from 1 to " + RecordingFile.MOST_BYTES / MEGABYTE + ".");
        }
        if (duration.isZero()) {
            throw new BadOption("--for", "0s", "use a longer duration, such as 7d.");
        }
        InetSocketAddress own = address("--listen", listen, listen);
        return new Recorder.Options(site, own, peers(own), out == null ? Path.of(site + ".rec") : out,
                megabytes * MEGABYTE, duration.toNanos());
    }

    private List<Recorder.Peer> peers(InetSocketAddress own) {
        List<Recorder.Peer> all = new ArrayList<>(List.of(new Recorder.Peer(site, own)));
        for (String text : peers) {
            String[] parts = text.split("=", 2);
            if (parts.length < 2) {
                throw new BadOption("--peer", text, "use NAME=HOST:PORT, such as ams=10.0.2.5:7400.");
            }
            checkName("--peer", text, parts[0]);
            InetSocketAddress address = address("--peer", text, parts[1]);
            if (all.stream().anyMatch(one -> one.site().equalsIgnoreCase(parts[0]) || one.address().equals(address))) {
                throw new BadOption("--peer", text, "this name or address is already in use. List each other site"
                        + " once.");
            }
            if (address.getAddress().getClass() != own.getAddress().getClass()) {
                throw new BadOption("--peer", text, "use the same IP version as in --listen.");
            }
            if (all.size() > MOST_PEERS) {
                throw new BadOption("--peer", text, "too many peers. List at most " + MOST_PEERS + ".");
            }
            all.add(new Recorder.Peer(parts[0], address));
        }
        return all.subList(1, all.size());
    }

    private static void checkName(String option, String value, String name) {
        if (!name.matches(RecordingLine.SITE)) {
            throw new BadOption(option, value, "invalid site name. Use up to 63 letters, digits and the characters"
                    + " . : _ -, such as eu-west-1.");
        }
    }

    private static InetSocketAddress address(String option, String value, String text) {
        Matcher parts = ADDRESS.matcher(text);
        int port = parts.matches() ? Integer.parseInt(parts.group(2)) : 0;
        if (port < 1 || port > 65_535) {
            throw new BadOption(option, value, "invalid address. Use HOST:PORT, such as 10.0.1.5:7400 or"
                    + " [fd00::5]:7400.");
        }
        InetSocketAddress address = new InetSocketAddress(parts.group(1), port);
        if (address.isUnresolved()) {
            throw new BadOption(option, value, "cannot resolve the host name. Check it, or use an IP address.");
        }
        if (address.getAddress().isAnyLocalAddress() || address.getAddress().isMulticastAddress()) {
            throw new BadOption(option, value, "this is not the address of one interface. Use the address at which"
                    + " the other sites reach that host.");
        }
        return address;
    }
}
