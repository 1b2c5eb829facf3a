package dev.longhaul.chaos.input;

import dev.longhaul.regions.Exposure;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.LinkModel;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.ExposureRecord;
import dev.longhaul.results.record.PacketRecord;
import dev.longhaul.results.record.RunHeader.ClientLinkRecord;
import dev.longhaul.results.record.RunHeader.LinkRecord;
import dev.longhaul.results.record.RunHeader.SupportLinkRecord;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A world as the run directory keeps it. */
public final class WorldRecords {
    private WorldRecords() {
    }

    /** The record of a world. */
    public static WorldRecord of(World world) {
        return of(world, List.of());
    }

    /** @param supporting the sites that have supporting processes */
    public static WorldRecord of(World world, List<String> supporting) {
        List<LinkRecord> links = world.nodeLinks().stream().map(link -> link(world, link)).toList();
        List<ClientLinkRecord> clients = world.clientLinks().stream()
                .map(link -> new ClientLinkRecord(world.region(link.from()), link.to().index(), world.delay(link),
                        world.delay(link.reversed()), world.loss(link), world.loss(link.reversed())))
                .toList();
        return new WorldRecord(world.name(), world.title(), world.nodes(), world.clients(), links, clients,
                world.sources(), world.nodesWith(NodeRole.NON_VOTER), world.nodesWith(NodeRole.WITNESS),
                packets(world, supporting), world.exposure().disturbances().stream().map(WorldRecords::series).toList(),
                world.exposure().failures().stream().map(WorldRecords::rate).toList(),
                world.exposure().observed().stream().map(count -> new ExposureRecord.Observed(count.elections(),
                        count.period(), count.timeouts(), count.minimum(), count.system(), count.source())).toList(),
                supportLinks(world, supporting));
    }

    private static List<SupportLinkRecord> supportLinks(World world, List<String> supporting) {
        List<String> further = supporting.stream().distinct().filter(site -> !world.nodes().contains(site)).toList();
        if (further.isEmpty()) {
            return List.of();
        }
        World whole = world.with(further);
        return whole.nodeLinks().stream()
                .map(link -> new SupportLinkRecord(whole.region(link.from()), whole.region(link.to()),
                        whole.delay(link), whole.loss(link)))
                .filter(link -> further.contains(link.from()) || further.contains(link.to())).distinct().toList();
    }

    private static ExposureRecord.Series series(Exposure.Series series) {
        return new ExposureRecord.Series(ExposureRecord.Kind.valueOf(series.kind().name()), series.sites(),
                series.bins().stream().map(bin -> new ExposureRecord.Bin(bin.shortest(), bin.longest(), bin.count(),
                        series.starts().getOrDefault(bin, List.of()))).toList(),
                series.period(), series.measured(), series.source(), series.resolution());
    }

    private static ExposureRecord.FailureRate rate(Exposure.FailureRate rate) {
        return new ExposureRecord.FailureRate(switch (rate.kind()) {
            case LEADER_KILL -> TrialKind.KILL;
            case LEADER_PARTITION -> TrialKind.CUT_OFF;
            case REGION_LOSS -> TrialKind.REGION_LOSS;
        }, rate.perYear(), rate.measured(), rate.source());
    }

    /** Both directions have the same effects, so each pair of sites is recorded once. */
    private static List<PacketRecord> packets(World world, List<String> supporting) {
        List<String> sites = Stream.concat(world.sites().stream(), supporting.stream()).distinct().toList();
        List<PacketRecord> records = new ArrayList<>();
        world.packets().forEach((pair, effects) -> {
            if (sites.contains(pair.from()) && sites.indexOf(pair.from()) <= sites.indexOf(pair.to())) {
                records.add(new PacketRecord(pair.from(), pair.to(), effects.burst(), effects.duplication(),
                        effects.reordering(), effects.mtu(), effects.icmp()));
            }
        });
        return records;
    }

    /** That of places between which nothing is known of distances. */
    public static WorldRecord withoutLinks(World world) {
        return new WorldRecord(world.name(), world.title(), world.nodes(), world.clients(), List.of(), List.of(),
                world.sources(), world.nodesWith(NodeRole.NON_VOTER), world.nodesWith(NodeRole.WITNESS));
    }

    private static LinkRecord link(World world, LinkId link) {
        LinkModel model = world.model(link);
        return new LinkRecord(link.from().index(), link.to().index(), model.baseNanos(),
                model.jitterMillis() * 1_000_000L,
                model.episodes().perHour(), model.episodes().meanNanos(), model.episodes().mostFactor(),
                world.loss(link), model.episodes().mostAdded());
    }
}
