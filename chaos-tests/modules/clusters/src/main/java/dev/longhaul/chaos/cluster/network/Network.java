package dev.longhaul.chaos.cluster.network;

import dev.longhaul.links.LinkException;
import dev.longhaul.regions.LinkId;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Carries the traffic of one cluster over directed links, and impairs each link on request. A network knows no fault
 * and no schedule: {@code cluster.real.EmulatedLinks} merges those into one {@link Impairment} per link.
 *
 * <p>One thread at a time changes a network. A method that fails throws {@link LinkException}.
 */
public interface Network extends AutoCloseable {
    /**
     * When a change took effect, in {@link System#nanoTime()}.
     *
     * @param firstCall just before the first link changed
     * @param betweenNodes when the links between nodes were partitioned, which happens before those of clients are;
     *        {@code firstCall} if no link between nodes was partitioned
     * @param lastReturn when the whole change was active
     */
    record Moment(long firstCall, long betweenNodes, long lastReturn) {}

    /**
     * Lets the link's sender reach a named port of the receiving node. Replies travel on the reversed link, which can
     * be impaired from now on too. Connect all ports before the first impairment.
     *
     * @return the address that the sender dials, as {@code host:port}
     */
    String connect(LinkId link, String port);

    /** Whether a link carries all ports and protocols. It can then be impaired without a call of {@link #connect}. */
    default boolean carriesAllPorts() {
        return false;
    }

    /**
     * Replaces the impairment of each of these links. New partitions come first and as close together as possible,
     * because failover times count from them. Both directions of a client's link must get the same state.
     */
    Moment impair(Map<LinkId, Impairment> impairments);

    /** Removes every impairment from these links, including their delay. */
    default void heal(Collection<LinkId> links) {
        impair(links.stream().collect(Collectors.toMap(link -> link, link -> Impairment.NONE)));
    }

    /**
     * Checks that these links really have the impairments that were last set, and fails otherwise.
     *
     * @return the evidence for the run's record, such as "settings verified"
     */
    String verify(Collection<LinkId> links);

    /**
     * Fails if this network has stopped, or has lost traffic that no impairment explains. A network outside the harness
     * also reports its stalls now. Any thread may call this at any time.
     */
    default void check() {
    }

    /** The bytes that each link between nodes has delivered so far. Empty if this network cannot count them. */
    Map<LinkId, Long> traffic();

    /** Whether a TCP connection between nodes is waiting to retransmit. Behind a proxy, none ever is. */
    default boolean retransmits() {
        return false;
    }

    /** The impairments that this network can apply. Callers request no others. */
    Set<Capability> supports();

    /** Names this network in reports and error messages. */
    String description();

    /** Networks with equal keys add the same latency of their own, so a run measures that overhead once per key. */
    Object overheadKey();

    /** Removes all links, and fails if something is left. Closing again does no harm. */
    @Override
    void close();
}
