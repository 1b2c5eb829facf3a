package dev.longhaul.chaos.simulator.fuzz;

import dev.longhaul.chaos.simulator.DiskModel;
import dev.longhaul.chaos.simulator.Host;
import dev.longhaul.chaos.simulator.LinkMode;
import dev.longhaul.chaos.simulator.Simulation;
import dev.longhaul.regions.LinkId;

/** What is done to the hosts and links of a case, whatever its nodes run. */
final class FuzzFaults {
    private final Simulation simulation;
    private final FuzzLinks links;

    FuzzFaults(Simulation simulation, FuzzLinks links) {
        this.simulation = simulation;
        this.links = links;
    }

    /** @param whom the node that it hits */
    void take(FuzzStep step, int whom) {
        Host node = simulation.hosts().get(whom);
        switch (step.kind()) {
            case KILL -> node.kill();
            case POWER_CUT -> node.powerCut();
            case START -> node.start();
            case PAUSE -> node.pause();
            case RESUME -> node.resume();
            case CLOCK_STEP -> node.clockStep(step.amount());
            case CLOCK_RATE -> node.clockRate(step.amount() / 1e3);
            case DISK_SLOW -> node.diskSlower(step.amount());
            case DISK_STALL -> node.diskStalls(true);
            case DISK_GO -> node.diskStalls(false);
            case DISK_FULL -> node.diskFull(true);
            case DISK_ROOM -> node.diskFull(false);
            case SYNC_FAILS -> node.syncFails(true);
            case BIT_FLIP -> node.flipBit();
            case CUT_OFF -> links.isolate(whom);
            case DEAF -> links.deaf(whom);
            case MUTE -> links.mute(whom);
            case HALVES -> links.part(step.other(), both -> false);
            case BRIDGED_HALVES -> links.part(step.other(), both -> both == step.node());
            case RING -> links.ring();
            case HEAL_ALL -> links.healAll();
            case CUT_CLIENT -> links.cutClient(step.other(), step.node(), true);
            case HEAL_CLIENT -> links.cutClient(step.other(), step.node(), false);
            case REFUSE_CLIENT -> simulation.refuse(LinkId.client(step.other(), step.node()), true);
            case ACCEPT_CLIENT -> simulation.refuse(LinkId.client(step.other(), step.node()), false);
            case CUT, HEAL, SLOW, BANDWIDTH, REFUSE, ACCEPT -> take(step, LinkId.nodes(step.node(), step.other()));
            case TRANSFER, ADD_MEMBER, REMOVE_MEMBER, REPLACE_DISK -> throw new AssertionError(step.kind());
        }
    }

    private void take(FuzzStep step, LinkId link) {
        switch (step.kind()) {
            case CUT -> simulation.cut(link);
            case HEAL -> simulation.heal(link);
            case SLOW -> links.slow(link, step.amount());
            case BANDWIDTH -> simulation.rate(link, step.amount());
            case REFUSE -> simulation.refuse(link, true);
            case ACCEPT -> simulation.refuse(link, false);
            default -> throw new AssertionError(step.kind());
        }
    }

    /** From now on nothing is lost between nodes, and nothing is wrong with them or their disks, of which each sync takes so long. */
    void end(long sync) {
        simulation.links(LinkMode.STREAM);
        for (Host node : simulation.hosts()) {
            node.disk().becomes(DiskModel.steady(sync));
            node.diskSlower(0);
            node.diskFull(false);
            node.syncFails(false);
            node.diskStalls(false);
            node.clockRate(1);
            node.resume();
            node.start();
        }
    }
}
