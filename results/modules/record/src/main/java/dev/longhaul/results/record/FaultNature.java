package dev.longhaul.results.record;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What each fault does, by the word that run directories have for it: what it hits, and what becomes of the links and of a leader there. Whoever
 * has to know asks here.
 */
public enum FaultNature {
    KILL(Hits.PROCESS, Leader.ENDS),
    KILL_ALL(Hits.PROCESS, Leader.ENDS),
    /** Starts what is down, and so does no harm. */
    RESTART(Hits.PROCESS, Leader.MAY_STAY),
    PAUSE(Hits.PROCESS, Leader.STANDS_STILL),
    REGION_LOSS(Hits.REGION, Links.HELD, Leader.ENDS),
    CUT_OFF(Links.HELD, Leader.CUT_OFF),
    DEAF(Links.HELD_IN, Leader.CUT_OFF_ONE_WAY),
    MUTE(Links.HELD_OUT, Leader.CUT_OFF_ONE_WAY),
    BRIDGE(Links.SOME_HELD, Leader.MAY_STAY),
    ONE_LINK(Links.SOME_HELD, Leader.MAY_STAY),
    BRIDGED_HALVES(Links.SOME_HELD, Leader.MAY_STAY),
    RING(Links.SOME_HELD, Leader.MAY_STAY),
    /** Cuts it off for moments, which it may outlast; so do a swizzle, losses and resets. */
    FLAPPING(Links.IMPAIRED, Leader.MAY_STAY),
    SWIZZLE(Links.IMPAIRED, Leader.MAY_STAY),
    SLOW(Links.IMPAIRED, Leader.MAY_STAY),
    GROWING(Links.IMPAIRED, Leader.MAY_STAY),
    JITTER(Links.IMPAIRED, Leader.MAY_STAY),
    ROUTE_FLAP(Links.IMPAIRED, Leader.MAY_STAY),
    LOSS(Links.IMPAIRED, Leader.MAY_STAY),
    BANDWIDTH(Links.IMPAIRED, Leader.MAY_STAY),
    RESET(Links.IMPAIRED, Leader.MAY_STAY),
    REFUSE(Links.SOME_HELD, Leader.CUT_OFF),
    CLOCK_STEP(Hits.CLOCK, Leader.MAY_STAY),
    CLOCK_RATE(Hits.CLOCK, Leader.MAY_STAY),
    DISK_SLOW(Hits.DISK, Leader.MAY_STAY),
    DISK_STALL(Hits.DISK, Leader.MAY_STAY),
    DISK_FULL(Hits.DISK, Leader.ENDS_WHEN_IT_WRITES),
    POWER_CUT(Hits.MACHINE, Leader.ENDS),
    BURST_LOSS(Links.IMPAIRED, Leader.MAY_STAY),
    DUPLICATE(Links.IMPAIRED, Leader.MAY_STAY),
    REORDER(Links.IMPAIRED, Leader.MAY_STAY),
    MTU(Links.IMPAIRED, Leader.MAY_STAY),
    DISK_ERROR(Hits.DISK, Leader.ENDS_WHEN_IT_WRITES),
    /** The node stays up during the faults of its pods. */
    POD_KILL(Hits.PROCESS, Leader.MAY_STAY),
    POD_DELETE(Hits.PROCESS, Leader.MAY_STAY),
    DRAIN(Hits.PROCESS, Leader.MAY_STAY),
    /** None of these: a word of a newer run, or a trial that is about no single fault. */
    OTHER(Hits.UNKNOWN, Leader.MAY_STAY);

    /** What a fault takes hold of. */
    public enum Hits {
        PROCESS,
        /** A process with what its machine had not written yet. */
        MACHINE,
        DISK,
        CLOCK,
        LINKS,
        /** First the links around a region, then its processes. */
        REGION,
        UNKNOWN
    }

    /** What becomes of the links between what it hits and all else. */
    public enum Links {
        /** They are as before. */
        SOUND,
        /** They carry nothing. */
        HELD,
        /** They carry nothing to it. */
        HELD_IN,
        /** They carry nothing from it. */
        HELD_OUT,
        /** Some carry nothing; the fault's proof names them. */
        SOME_HELD,
        /** They carry what is sent, but later, less of it at a time, or with breaks. */
        IMPAIRED
    }

    /** What becomes of a leader. */
    public enum Leader {
        ENDS,
        ENDS_WHEN_IT_WRITES,
        /** It takes itself for the leader when it goes on. */
        STANDS_STILL,
        /** It runs, and neither nodes nor clients on the other side reach it. */
        CUT_OFF,
        /** It runs and reaches all clients, but no other node hears it, or it hears none. */
        CUT_OFF_ONE_WAY,
        /** Nothing, or what its timeouts may outlast. */
        MAY_STAY
    }

    private static final Map<String, FaultNature> BY_WORD = Stream.of(values())
            .collect(Collectors.toMap(nature -> nature.name().toLowerCase(Locale.ROOT), nature -> nature));

    private final Hits hits;
    private final Links links;
    private final Leader leader;

    FaultNature(Hits hits, Leader leader) {
        this(hits, Links.SOUND, leader);
    }

    FaultNature(Links links, Leader leader) {
        this(Hits.LINKS, links, leader);
    }

    FaultNature(Hits hits, Links links, Leader leader) {
        this.hits = hits;
        this.links = links;
        this.leader = leader;
    }

    /** @param word for example {@code cut_off} */
    public static FaultNature of(String word) {
        return BY_WORD.getOrDefault(word, OTHER);
    }

    public Hits hits() {
        return hits;
    }

    public Links links() {
        return links;
    }

    public Leader leader() {
        return leader;
    }

    /** Whether it does anything to links, beside all else that it does. */
    public boolean onLinks() {
        return links != Links.SOUND;
    }

    /** Whether there are links that carry nothing while it lasts. */
    public boolean cuts() {
        return onLinks() && links != Links.IMPAIRED;
    }

    /** Whether it takes a leader away for certain, if it hits no other node. */
    public boolean takesTheLeader() {
        return leader != Leader.MAY_STAY && leader != Leader.ENDS_WHEN_IT_WRITES;
    }

    /** Returns whether a leader that it hits keeps running, but loses contact with the other nodes. */
    public boolean partitionsTheLeader() {
        return leader == Leader.CUT_OFF || leader == Leader.CUT_OFF_ONE_WAY;
    }

    /** The same in a cluster where only the nodes in {@code voting} count toward a quorum. */
    public boolean takesTheLeader(List<Integer> hit, List<Integer> voting) {
        return takesTheLeader(hit.size(), hit.stream().filter(voting::contains).count(), voting.size());
    }

    private boolean takesTheLeader(int hit, long votesHit, int votes) {
        return takesTheLeader() && (!partitionsTheLeader() || 2 * votesHit <= votes && !isBetween(hit));
    }

    /** Whether clients that have no other node near them are cut off with so many nodes. */
    public boolean cutsOffClients(int hit) {
        return hits == Hits.REGION || leader == Leader.CUT_OFF && !isBetween(hit);
    }

    /** Whose connections are refused can be chosen: where two nodes are hit it may be those between them alone. */
    private boolean isBetween(int hit) {
        return this == REFUSE && hit == 2;
    }
}
