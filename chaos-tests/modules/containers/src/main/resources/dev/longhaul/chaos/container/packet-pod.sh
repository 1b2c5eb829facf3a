# Wires a pod to the packet router. It runs before the pod's helper, so no node starts in a pod that is not wired.
#   SUBNET    the cluster's network
#   ENGINE    the engine's address in it, from which the harness connects
#   ROUTER    the router's address
#   OWN       the pod's address
# For a pod in several networks, each of these four is a list with commas, in the same order.
#   FORWARD   in a client region's pod: each PORT=ADDRESS:PORT that leads from a port of the pod to a node
#   CLOSED    if set, the pod reaches nothing outside the cluster except DNS servers
(
set -e
item() { echo "$2" | cut -d , -f "$1"; }
networks=$(seq "$(echo "$OWN" | tr , ' ' | wc -w)")

# Routes alone would let broadcasts, multicasts and IPv6 reach the other pods directly.
nft -f - <<RULES
table inet longhaul {
  chain leaving {
    type filter hook postrouting priority 0; policy drop;
    oif lo accept
    rt ip nexthop { $ROUTER } accept
    ip daddr { $ENGINE } ct direction reply accept
    ip daddr { $ENGINE } meta l4proto { tcp, udp } th dport 53 accept
    ip daddr != { $SUBNET, 224.0.0.0/3 } accept
  }
}
RULES

# The set of refused destinations helps to explain why a cluster does not form.
[ -z "$CLOSED" ] || nft -f - <<RULES
table inet longhaul_closed {
  set blocked { type ipv4_addr . inet_service; flags dynamic; size 64; }
  chain sending {
    type filter hook output priority 0;
    oif lo accept
    ct direction reply accept
    ct status dnat accept
    rt ip nexthop { $ROUTER } accept
    meta l4proto { tcp, udp } th dport 53 accept
    meta l4proto { tcp, udp } add @blocked { ip daddr . th dport }
    meta nfproto ipv4 reject
  }
}
RULES

for n in $networks; do
  device=$(ip -o address show to "$(item $n "$OWN")" | cut -d ' ' -f 2)
  ip route replace "$(item $n "$ENGINE")" dev "$device"
  ip route replace "$(item $n "$ROUTER")" dev "$device"
  # Hosts differ in their default congestion control. CUBIC is the default of mainline Linux.
  ip route replace "$(item $n "$SUBNET")" via "$(item $n "$ROUTER")" dev "$device" src "$(item $n "$OWN")" congctl cubic
done

# Translating addresses, unlike a proxy, leaves the client's own TCP connection exposed to the link. Only the harness
# may use these ports, because a node could otherwise reach a peer through them. Rootless Podman connects from inside.
[ -z "$FORWARD" ] || nft -f - <<RULES
table ip longhaul_clients {
  chain nodes {
    $(for target in $FORWARD; do echo "ip daddr { $OWN } tcp dport ${target%=*} dnat to ${target#*=}"; done)
  }
  chain arriving {
    type nat hook prerouting priority -100;
    ip saddr { $ENGINE } jump nodes
    ip saddr != { $SUBNET } jump nodes
  }
  chain from_inside {
    type nat hook output priority -100;
    jump nodes
  }
  chain leaving {
    type nat hook postrouting priority 100;
    $(for n in $networks; do echo "ct status dnat ip daddr $(item $n "$SUBNET") snat to $(item $n "$OWN")"; done)
  }
}
RULES
)
[ $? = 0 ] || exit 1
