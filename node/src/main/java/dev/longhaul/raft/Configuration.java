package dev.longhaul.raft;

import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * Who belongs to a cluster (thesis 4).
 *
 * @param members by id
 */
public record Configuration(SortedMap<ServerId, Member> members) {
    /** What a member is for. */
    public enum Kind {
        /** Counts in majorities, and may lead. */
        VOTER,
        /** Gets the log, and counts in no majority (thesis 4.2.1). */
        LEARNER,
        /** Counts in majorities, and leads only until another has the whole log. */
        WITNESS;

        /** As people write it. */
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** @throws IllegalArgumentException if there is no such kind */
        public static Kind named(String text) {
            for (Kind kind : values()) {
                if (kind.text().equals(text)) {
                    return kind;
                }
            }
            throw new IllegalArgumentException("unknown role '" + text + "': expected voter, learner or witness");
        }
    }

    /**
     * One server of a cluster.
     *
     * @param address where the others reach it, without line breaks; means nothing to the core
     */
    public record Member(Kind kind, String address) {
        /** Whether it counts in majorities. */
        public boolean votes() {
            return kind != Kind.LEARNER;
        }
    }

    public Configuration {
        members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
    }

    /** Voters without addresses. */
    public static Configuration of(SortedSet<ServerId> voters) {
        SortedMap<ServerId, Member> members = new TreeMap<>();
        for (ServerId id : voters) {
            members.put(id, new Member(Kind.VOTER, ""));
        }
        return new Configuration(members);
    }

    public boolean votes(ServerId server) {
        Member member = members.get(server);
        return member != null && member.votes();
    }

    boolean mayLead(ServerId server) {
        Member member = members.get(server);
        return member != null && member.kind() == Kind.VOTER;
    }

    /** Whether anybody may lead. */
    boolean hasLeaders() {
        return members.keySet().stream().anyMatch(this::mayLead);
    }

    /** How many count in majorities. */
    public int voters() {
        int voters = 0;
        for (Member member : members.values()) {
            voters += member.votes() ? 1 : 0;
        }
        return voters;
    }

    /** The same with this member, in the place of what it was before. */
    Configuration with(ServerId server, Member member) {
        SortedMap<ServerId, Member> changed = new TreeMap<>(members);
        changed.put(server, member);
        return new Configuration(changed);
    }

    Configuration without(ServerId server) {
        SortedMap<ServerId, Member> changed = new TreeMap<>(members);
        changed.remove(server);
        return new Configuration(changed);
    }

    /** As the command of an entry: a line for each member. */
    public Bytes toBytes() {
        StringBuilder lines = new StringBuilder();
        for (Map.Entry<ServerId, Member> one : members.entrySet()) {
            lines.append(one.getKey()).append(' ').append(one.getValue().kind().text()).append(' ')
                    .append(one.getValue().address()).append('\n');
        }
        return Bytes.ofUtf8(lines.toString());
    }

    /** @throws IllegalArgumentException if these are not the bytes of a configuration */
    public static Configuration of(Bytes bytes) {
        SortedMap<ServerId, Member> members = new TreeMap<>();
        for (String line : bytes.utf8().split("\n")) {
            String[] words = line.split(" ", 3);
            if (words.length < 3) {
                throw new IllegalArgumentException("invalid member entry '" + line + "'");
            }
            members.put(new ServerId(Integer.parseInt(words[0])), new Member(Kind.named(words[1]), words[2]));
        }
        return new Configuration(members);
    }
}
