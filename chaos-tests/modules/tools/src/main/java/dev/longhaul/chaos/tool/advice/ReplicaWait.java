package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.input.layout.Layout;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.chaos.product.tuning.OtherSettings;
import dev.longhaul.chaos.tool.advice.Statement.Part;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.results.figure.cause.OutageCause;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.text.CureText;
import dev.longhaul.results.record.cure.SettingCure;
import java.util.List;
import java.util.Optional;

/** How long a cut link keeps Patroni's commits waiting for a synchronous standby, and a run's cure for that. */
record ReplicaWait(SettingCure cure) {
    /** Returns nothing if commits wait for no other site, or if no setting would shorten that. */
    static Optional<ReplicaWait> of(CurrentSettings settings, TopologyAdvice topology) {
        if (topology.dcs().isEmpty() || settings.file().isEmpty()) {
            return Optional.empty();
        }
        OtherSettings file = settings.file().get().reading().others();
        Dcs dcs = topology.dcs().get();
        Layout layout = dcs.databases();
        int databases = layout.sitesWithVoters().stream().mapToInt(site -> layout.count(site, NodeRole.VOTER)).sum();
        boolean anotherConfirms = file.given("synchronous_mode").equals(Optional.of("quorum"))
                && databases > dcs.standbys() + 1;
        if (dcs.standbys() == 0 || layout.sitesWithVoters().size() < 2 || anotherConfirms) {
            return Optional.empty();
        }
        SystemDescriptor product = SystemFiles.load(settings.system());
        return product.settings().with(file, settings.tuning().switches())
                .cures(product.nodes().name(), settings.usable(), TimeoutAdvice.rtt(topology.world()), _ -> databases)
                .stream().filter(cure -> cure.cause().equals(OutageCause.REPLICA.word()) && !cure.settings().isEmpty())
                .findFirst().map(ReplicaWait::new);
    }

    List<Statement> statements() {
        String wait = cure.before() == 0 ? "until it returns" : "for up to " + Numbers.duration(cure.before());
        return List.of(
                Statement.of(Part.ANSWER, "A cut link to the synchronous standby stops writes " + wait + ". "
                        + CureText.instruction(cure)),
                Statement.of(Part.PRICE, "A cut link then stops writes for up to " + Numbers.duration(cure.after())
                        + ". " + cure.price()));
    }
}
