package dev.longhaul.chaos.cluster.place;

import dev.longhaul.chaos.cluster.SystemUnderTest;
import dev.longhaul.chaos.engine.Images;
import dev.longhaul.chaos.engine.Launch;
import dev.longhaul.chaos.network.Overheads;
import dev.longhaul.chaos.runtime.ClusterSpec;
import dev.longhaul.chaos.runtime.NodeRuntimes;
import dev.longhaul.chaos.runtime.RunContext;
import dev.longhaul.chaos.runtime.RuntimeProvider;
import dev.longhaul.links.embedded.Settings;
import dev.longhaul.regions.World;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** @deprecated implements {@link RunPlace} by forwarding to a {@link RuntimeProvider} */
@Deprecated
sealed class RunPlaceFacade implements RunPlace permits ProcessRunPlace, ContainerRunPlace {
    private final RuntimeProvider provider;
    private final Overheads overheads;

    RunPlaceFacade(RuntimeProvider provider, Overheads overheads) {
        this.provider = provider;
        this.overheads = overheads;
    }

    RunPlaceFacade(RuntimeProvider provider, RunContext run) {
        this(provider, new Overheads());
        provider.open(run);
    }

    @Override
    public Map<String, String> facts() {
        Map<String, String> facts = new TreeMap<>(provider.facts());
        overheads.text().ifPresent(text -> facts.put(OVERHEAD, text));
        return facts;
    }

    @Override
    public ClusterPlace clusterPlace(World world, SystemUnderTest system, String cluster, LinkSettings links) {
        Layout layout = new Layout(world, system);
        Settings proxy = Settings.defaults().withSeed(links.seed())
                .withStallWatch(links.stallThreshold(), links.stalled()::stalled);
        return ClusterPlace.of(NodeRuntimes.create(provider, new ClusterSpec(cluster, layout, system, proxy)), layout,
                overheads);
    }

    @Override
    public String name() {
        return provider.type().name();
    }

    @Override
    public Launch ownNode() {
        return provider.builtInNode();
    }

    @Override
    public String links(boolean own) {
        return provider.networkDescription(own);
    }

    @Override
    public Images.Image image(List<String> names, String cure) {
        return provider.image(names, cure);
    }

    @Override
    public void expectKills() {
        provider.expectKills();
    }

    @Override
    public void close() {
        provider.close();
    }
}
