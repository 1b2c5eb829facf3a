package dev.longhaul.node;

import dev.longhaul.raft.Configuration;
import dev.longhaul.raft.Configuration.Kind;
import dev.longhaul.raft.ServerId;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The roles with which the members of {@code --peers} form a cluster.
 *
 * @param others the members that are not voters
 */
record InitialRoles(SortedMap<ServerId, Kind> others) {
    static final InitialRoles NONE = new InitialRoles(new TreeMap<>());

    /** @param peers empty for a node that joins a running cluster */
    static InitialRoles read(Map<Key, GivenValue> given, Set<ServerId> peers) {
        InitialRoles roles = new InitialRoles(new TreeMap<>());
        roles.add(given.get(Key.LEARNERS), Kind.LEARNER, peers);
        roles.add(given.get(Key.WITNESSES), Kind.WITNESS, peers);
        return roles;
    }

    private void add(GivenValue setting, Kind kind, Set<ServerId> peers) {
        if (setting == null) {
            return;
        }
        if (peers.isEmpty()) {
            throw setting.bad("cannot be combined with --join", "Use --role for a node that joins a cluster.");
        }
        for (String word : ConfigReader.words(setting.value())) {
            ServerId id = ConfigReader.memberId(setting, word);
            if (!peers.contains(id) || others.put(id, kind) != null) {
                throw setting.bad("node " + id + (peers.contains(id) ? " is listed twice" : " is not a member"),
                        "Choose from " + peers + ", and give each node one role.");
            }
        }
        if (others.size() == peers.size()) {
            throw setting.bad("no member is left that can become leader", "Keep at least one member as a voter.");
        }
    }

    Kind of(ServerId member) {
        return others.getOrDefault(member, Kind.VOTER);
    }

    Configuration configuration(Set<ServerId> peers) {
        SortedMap<ServerId, Configuration.Member> members = new TreeMap<>();
        peers.forEach(id -> members.put(id, new Configuration.Member(of(id), "")));
        return new Configuration(members);
    }

    /**
     * Adds the roles to a cluster's checksum. Nodes that disagree on the roles would count different quorums, so they
     * must not talk to each other. A cluster of voters keeps the checksum that earlier versions use.
     */
    int checksum(int ofMembers) {
        return others.isEmpty() ? ofMembers : ofMembers ^ others.toString().hashCode();
    }
}
