package dev.longhaul.links.embedded;

import java.net.InetAddress;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The proxies of a server by name, in the order of their names. Data thread only. */
final class Proxies {

    /** Proxies of one server; each has a thread that waits for connections. */
    static final int MOST = 1_000;

    private final Core core;
    private final Map<String, Proxy> byName = new TreeMap<>();
    /** Host names that proxies want to listen on and do not yet; read by any thread. */
    private volatile Set<String> names = Set.of();

    Proxies(Core core) {
        this.core = core;
    }

    Core core() {
        return core;
    }

    Collection<Proxy> all() {
        return byName.values();
    }

    Proxy get(String name) {
        Proxy proxy = byName.get(name);
        if (proxy == null) {
            throw new ApiError(404, "proxy not found");
        }
        return proxy;
    }

    Proxy create(Proposal proposal, Map<String, InetAddress> names) {
        if (byName.containsKey(proposal.name())) {
            throw new ApiError(409, "proxy already exists");
        }
        return put(proposal, names);
    }

    /** An existing proxy with the same addresses is left as it is; any other of that name is stopped and replaced. */
    Proxy createOrReplace(Proposal proposal, Map<String, InetAddress> names) {
        Proxy existing = byName.get(proposal.name());
        if (existing != null) {
            if (!existing.differs(proposal.listen(), proposal.upstream(), names)) {
                return existing;
            }
            existing.stop();
            core.metrics().keep(existing);
        }
        return put(proposal, names);
    }

    private Proxy put(Proposal proposal, Map<String, InetAddress> names) {
        if (byName.size() >= MOST && !byName.containsKey(proposal.name())) {
            throw new ApiError(400, "too many proxies: the limit per server is " + MOST);
        }
        Proxy proxy = new Proxy(core, proposal.name(), proposal.listen(), proposal.upstream());
        if (proposal.enabled()) {
            proxy.start(names);
        }
        byName.put(proxy.name(), proxy);
        return proxy;
    }

    void delete(String name) {
        get(name).stop();
        core.metrics().keep(get(name));
        byName.remove(name);
    }

    /** To be called after every change: names are looked up before a request comes to the data thread. */
    void noteNames() {
        names = byName.values().stream().filter(proxy -> !proxy.enabled()).flatMap(proxy -> proxy.hostName().stream())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The names that have to be looked up before a disabled proxy can be enabled. Any thread. */
    Set<String> names() {
        return names;
    }

    /** Enables every proxy and removes every toxic. */
    void reset(Map<String, InetAddress> addresses) {
        for (Proxy proxy : List.copyOf(byName.values())) {
            proxy.start(addresses);
            proxy.reset();
        }
    }

    void close() {
        byName.values().forEach(Proxy::stop);
        byName.clear();
    }

    /** A proxy as a request or a configuration file asks for it. */
    record Proposal(String name, String listen, String upstream, boolean enabled) {

        private static final int LONGEST_TEXT = 1_024;

        /** @param where added to an error, as in " at proxy 2" */
        static Proposal read(JsonFields fields, String where) {
            Proposal proposal = new Proposal(fields.text("name", ""), fields.text("listen", ""),
                    fields.text("upstream", ""),
                    fields.flag("enabled", true));
            if (proposal.name.isEmpty()) {
                throw new ApiError(400, "missing required field: name" + where);
            }
            if (proposal.upstream.isEmpty()) {
                throw new ApiError(400, "missing required field: upstream" + where);
            }
            if (Math.max(proposal.name.length(),
                    Math.max(proposal.listen.length(), proposal.upstream.length())) > LONGEST_TEXT) {
                throw new ApiError(400, "a name or address is longer than " + LONGEST_TEXT + " characters" + where);
            }
            return proposal;
        }
    }
}
