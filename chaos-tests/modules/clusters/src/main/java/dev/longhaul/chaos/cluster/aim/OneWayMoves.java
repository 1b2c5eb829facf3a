package dev.longhaul.chaos.cluster.aim;

import dev.longhaul.chaos.cluster.Aim;
import dev.longhaul.chaos.cluster.SiteLinks;
import dev.longhaul.chaos.cluster.aim.LinkMoves.Move;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Strain;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.PacketEffects;
import dev.longhaul.regions.World;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The moves of a one-way fault between sites. The backends strain a client's link in both directions at once. Each
 * direction therefore gets half of the delay, so that a client's RTT grows by the delay only once.
 * Loss, duplication and reordering are split in the same way.
 */
public final class OneWayMoves implements Iterator<Move> {
    private final Iterator<Move> moves;

    private OneWayMoves(Iterator<Move> moves) {
        this.moves = moves;
    }

    /** Returns the moves unchanged, unless the fault acts in one direction between sites. */
    public static Iterator<Move> of(Fault fault, Aim aim, World world, Iterator<Move> moves) {
        return SiteLinks.of(fault, aim.nodes(), world).filter(SiteLinks::oneWay).isPresent()
                ? new OneWayMoves(moves)
                : moves;
    }

    @Override
    public boolean hasNext() {
        return moves.hasNext();
    }

    @Override
    public Move next() {
        Move move = moves.next();
        Map<LinkId, Strain> strains = new LinkedHashMap<>(move.strains());
        strains.replaceAll((link, strain) -> link.betweenNodes() || strain.delay() == 0 && strain.loss() == 0
                && strain.packets().equals(PacketEffects.NONE)
                        ? strain
                        : new Strain(strain.flow(), strain.delay() / 2, strain.jitter() / 2, strain.kilobytes(),
                                World.lossEachWay(strain.loss()), strain.packets().eachWay()));
        return new Move(move.after(), strains);
    }
}
