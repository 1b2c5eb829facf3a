package dev.longhaul.chaos.container;

import com.github.dockerjava.api.command.CreateNetworkCmd;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.Network.Ipam;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A network that the engine has created for a {@link NetworkPlan}, and the addresses that are still free in it. */
final class Subnet {
    private static final int TRIES = 8;
    private static final int MAX_BLOCK = 64;

    private final String id;
    private final String cidr;
    private final String engine;
    private final Set<String> taken = new HashSet<>();
    private final String router;
    private int next = 1;

    private Subnet(String id, String cidr, Optional<String> gateway, Set<String> reserved) {
        this.id = id;
        this.cidr = cidr;
        taken.addAll(reserved);
        engine = gateway.orElseGet(() -> address(1));
        taken.add(engine);
        router = allocate();
    }

    /** @param reserved the static addresses of the Compose file */
    static Subnet create(Owner owner, String name, NetworkPlan plan, Set<String> reserved) {
        for (int tries = 1;; tries++) {
            String cidr = plan.subnet().orElseGet(() -> chosenByEngine(owner, name));
            try {
                Ipam.Config range = new Ipam.Config().withSubnet(cidr).withGateway(plan.gateway().orElse(null));
                return new Subnet(request(owner, name).withIpam(new Ipam().withConfig(range)).exec().getId(), cidr,
                        plan.gateway(), reserved);
            } catch (DockerException refused) {
                if (!PodNetwork.isTaken(String.valueOf(refused.getMessage())) || tries == TRIES) {
                    throw refused;
                }
                if (plan.subnet().isPresent()) {
                    throw new EngineException("the subnet " + cidr + " of the network '" + plan.name() + "' is in use"
                            + " on this engine, perhaps by your own copy of the project. Longhaul does not touch that"
                            + " network. Remove it, for example with 'docker compose down'");
                }
            }
        }
    }

    private static CreateNetworkCmd request(Owner owner, String name) {
        return owner.client().createNetworkCmd().withName(name).withLabels(owner.labels());
    }

    /**
     * Products expect the private addresses that the engine would choose. The engine allows static addresses only in a
     * subnet that was requested explicitly, so this method creates a network just to learn that choice.
     */
    private static String chosenByEngine(Owner owner, String name) {
        String id = request(owner, name).exec().getId();
        try {
            return owner.client().inspectNetworkCmd().withNetworkId(id).exec().getIpam().getConfig().stream()
                    .map(Ipam.Config::getSubnet).filter(subnet -> subnet.contains(".")).findFirst().orElseThrow();
        } finally {
            owner.client().removeNetworkCmd(id).exec();
        }
    }

    /** Takes the next free address. */
    synchronized String allocate() {
        while (!taken.add(address(next))) {
            next++;
        }
        return address(next);
    }

    /** Takes a free address in one of several aligned blocks, or anywhere if that block is full. */
    synchronized String allocate(int block, int blocks) {
        long size = Math.min(MAX_BLOCK, Long.highestOneBit(size() / blocks));
        for (long host = block * size + 1; host < (block + 1) * size - 1; host++) {
            if (taken.add(address((int) host))) {
                return address((int) host);
            }
        }
        return allocate();
    }

    private long size() {
        return 1L << Integer.SIZE - Integer.parseInt(cidr.substring(cidr.indexOf('/') + 1));
    }

    private String address(int host) {
        String[] parts = cidr.split("[./]");
        long size = size();
        if (host >= size - 1) {
            throw new EngineException("the subnet " + cidr + " is too small. Besides the services, it must hold the"
                    + " packet router and one address for each client region");
        }
        long first = Stream.of(parts).limit(4).mapToLong(Long::parseLong).reduce(0, (all, part) -> all << 8 | part);
        long address = (first & -size) + host;
        return IntStream.of(24, 16, 8, 0).mapToObj(shift -> Long.toString(address >> shift & 255))
                .collect(Collectors.joining("."));
    }

    String id() {
        return id;
    }

    String cidr() {
        return cidr;
    }

    String engine() {
        return engine;
    }

    String router() {
        return router;
    }
}
