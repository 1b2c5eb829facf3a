# Wires a pod to the packet router. It runs before the pod's helper, so no node starts in a pod that is not wired.
#   SUBNET    the cluster's network
#   ENGINE    the engine's address in it, from which the harness connects
#   ROUTER    the router's address
#   OWN       the pod's address
#   FORWARD   in a client region's pod: each ADDRESS:PORT to which the same port of the pod leads
(
set -e
# Routes alone would let broadcasts, multicasts and IPv6 reach the other pods directly.
nft -f - <<RULES
table inet longhaul {
  chain leaving {
    type filter hook postrouting priority 0; policy drop;
    oif lo accept
    rt ip nexthop $ROUTER accept
    ip daddr $ENGINE ct direction reply accept
    ip daddr $ENGINE meta l4proto { tcp, udp } th dport 53 accept
    ip daddr != { $SUBNET, 224.0.0.0/3 } accept
  }
}
RULES

device=$(ip -o address show to "$OWN" | cut -d ' ' -f 2)
ip route replace "$ENGINE" dev "$device"
ip route replace "$ROUTER" dev "$device"
# Hosts differ in their default congestion control. CUBIC is the default of mainline Linux.
ip route replace "$SUBNET" via "$ROUTER" dev "$device" src "$OWN" congctl cubic

# Translating addresses, unlike a proxy, leaves the client's own TCP connection exposed to the link. Only the harness
# may use these ports, because a node could otherwise reach a peer through them. Rootless Podman connects from inside.
[ -z "$FORWARD" ] || nft -f - <<RULES
table ip longhaul_clients {
  chain nodes {
    $(for target in $FORWARD; do echo "ip daddr $OWN tcp dport ${target#*:} dnat to $target"; done)
  }
  chain arriving {
    type nat hook prerouting priority -100;
    ip saddr $ENGINE jump nodes
    ip saddr != $SUBNET jump nodes
  }
  chain from_inside {
    type nat hook output priority -100;
    jump nodes
  }
  chain leaving {
    type nat hook postrouting priority 100;
    ct status dnat ip daddr $SUBNET snat to $OWN
  }
}
RULES
)
[ $? = 0 ] || exit 1
