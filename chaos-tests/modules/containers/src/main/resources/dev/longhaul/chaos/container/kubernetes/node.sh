# Process 1 of a Kubernetes node, in place of the image's entry point and systemd. It confines the node, and then runs
# kubelet.sh in an inner network namespace.
#   NODES    the names of all nodes, beginning with the control plane
#   NODE     this node's position in NODES, from 0
#   ENTRY    PORT=ADDRESS:PORT, which leads from a port of the container to a Service
set -euo pipefail
trap 'echo "error: the node cannot start, because this command failed: ${BASH_COMMAND%%<<*}"' ERR

# Only the container's own cgroups and network sysctls become writable.
if grep -qv ':/$' /proc/self/cgroup; then
  echo "error: the container engine gave the node no private cgroup namespace"
  exit 1
fi
mount --make-rshared /
findmnt --list --noheadings --output target --types cgroup,cgroup2 | xargs -n 1 mount -o remount,bind,rw
mount --bind /proc/sys/net /proc/sys/net
mount -o remount,bind,rw /proc/sys/net
if [ -f /sys/fs/cgroup/cgroup.controllers ]; then
  # With cgroup v2, only a group without processes can delegate its controllers.
  mkdir -p /sys/fs/cgroup/node
  controllers=$(sed -E 's/[^ ]+/+&/g' /sys/fs/cgroup/cgroup.controllers)
  for _ in {1..20}; do
    for pid in $(</sys/fs/cgroup/cgroup.procs); do echo "$pid" >/sys/fs/cgroup/node/cgroup.procs || true; done
    echo "$controllers" >/sys/fs/cgroup/cgroup.subtree_control && break
  done 2>/dev/null
  grep -qw memory /sys/fs/cgroup/cgroup.subtree_control
fi

# The kubelet insists on these host-wide settings, so it sees private files that have them.
private() {
  echo "$2" >"/run/${1##*/}"
  mount --bind "/run/${1##*/}" "/proc/sys/$1"
}
private vm/overcommit_memory 1
private vm/panic_on_oom 0
private kernel/panic 10
private kernel/panic_on_oops 1
private kernel/keys/root_maxkeys 1000000
private kernel/keys/root_maxbytes 25000000
ln -sf /dev/null /dev/kmsg

# The inner namespace has two devices. 'wan' reaches the other nodes through a VXLAN tunnel, which crosses the packet
# router. 'entry' only accepts connections. The outer namespace outlives a killed node, so old devices may remain.
for device in tunnel entry; do ip link delete $device 2>/dev/null || true; done
mac() { printf '02:00:00:00:00:%02x' $(($1 + 10)); }
ip netns add node
ip netns attach outer $$
ip link add tunnel mtu 1450 up type vxlan id 1 dstport 4789 nolearning
ip link add wan link tunnel address "$(mac "$NODE")" netns node type macvlan
ip link add entry mtu 1450 up type veth peer name entry mtu 1450 netns node
ip address add 198.19.255.1/30 dev entry
for inner in 10.96.0.0/24 "10.244.$NODE.0/24" "10.200.0.$((NODE + 10))"; do ip route add "$inner" via 198.19.255.2; done
ip -netns node -batch - <<END
link set lo up
link set wan up
link set entry up
address add 198.19.255.2/30 dev entry
address add 10.200.0.$((NODE + 10))/24 dev wan
route add default via 10.200.0.1
route add 198.19.224.0/20 via 198.19.255.1
route add unreachable 10.244.$NODE.0/24
END
read -ra names <<<"$NODES"
for peer in "${!names[@]}"; do
  [ "$peer" != "$NODE" ] || continue
  address=$(getent ahostsv4 "${names[peer]}.")
  bridge fdb add "$(mac "$peer")" dev tunnel dst "${address%% *}"
  # ARP would turn a silent partition into "no route to host".
  ip -netns node neighbour replace "10.200.0.$((peer + 10))" lladdr "$(mac "$peer")" dev wan nud permanent
  ip -netns node route add "10.244.$peer.0/24" via "10.200.0.$((peer + 10))"
done

# Address translation, unlike a relay, leaves a client's own TCP connection exposed to every link on its way.
# Longhaul fills the chain 'pods' later. The table outlives a killed node.
#
# For two minutes, the inner namespace remembers the pod that an unanswered connection went to. A client that reused the
# port would reach that pod even after it has left the Service. So the source address depends on the initial sequence
# number: a retransmission keeps its pod, and a new connection gets a new choice once this namespace has forgotten it.
nft list chain ip node pods &>/dev/null || nft -f - <<END
table ip node {
  chain pods {
  }
  chain sources {
    ip daddr 10.96.0.0/24 snat to tcp sequence & 4095 map {
      $(for low in {0..4095}; do echo "$low : 198.19.$((224 + low / 256)).$((low % 256)),"; done)
    }
  }
  chain arriving {
    type nat hook prerouting priority -100;
    iifname { "entry", "tunnel" } accept
    tcp dport ${ENTRY%=*} dnat to ${ENTRY#*=}
    jump pods
  }
  chain entering {
    type nat hook postrouting priority 100;
    oifname "entry" jump sources
    oifname "entry" snat to 198.19.255.1
  }
  chain forwarding {
    type filter hook forward priority 0; policy drop;
    meta mark 1 ct status dnat accept
    ct status dnat meta l4proto tcp reject with tcp reset
  }
  chain receiving {
    type filter hook input priority 0;
    iifname { "entry", "tunnel" } drop
  }
  chain sending {
    type filter hook output priority 0;
    udp dport 4789 meta mark != 1 drop
  }
}
END
echo 3 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_syn_sent
# The inner namespace of a killed node lingers, and would keep forwarding. The kernel removes this table with its owner.
{
  echo 'add table ip alive { flags owner; }'
  echo 'add chain ip alive sending { type filter hook output priority -1; udp dport 4789 meta mark set 1; }'
  echo 'add chain ip alive forwarding { type filter hook forward priority -1; meta mark set 1; }'
  sleep infinity
} | nft --interactive >/dev/null &
timeout 60 sh -c 'until nft list chain ip alive forwarding; do sleep 0.1; done' &>/dev/null

exec nsenter --net=/run/netns/node bash /longhaul/kubelet.sh
