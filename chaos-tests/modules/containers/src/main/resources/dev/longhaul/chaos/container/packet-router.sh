# Process 1 of the router's container. Every packet that the container would forward goes through tun0 first.
# ROUTER_USER, if it is set, is the uid:gid to which the router drops once the device exists.
set -e
ip tuntap add tun0 mode tun vnet_hdr ${ROUTER_USER:+user "${ROUTER_USER%:*}"}
# The router notices drops only in the device's own queue, so no queueing discipline may stand before that.
tc qdisc replace dev tun0 root noqueue
ip link set tun0 txqueuelen 10000 up
ip route add default dev tun0 table 100
# Without this route, the kernel would forward packets without delay once tun0 is gone.
ip route add blackhole default table 100 metric 9
for device in /sys/class/net/eth*; do ip rule add iif "${device##*/}" lookup 100; done

# The container's copy of the device has the host's mode, which may be 0600. A mounted device is the host's own.
[ -z "$ROUTER_USER" ] || grep -q " /dev/net/tun " /proc/mounts || chown "$ROUTER_USER" /dev/net/tun || true

# Most of the work is the kernel's. The C2 compiler would gain little, and would compete with the nodes during trials.
exec ${ROUTER_USER:+setpriv --reuid "${ROUTER_USER%:*}" --regid "${ROUTER_USER#*:}" --clear-groups} \
    java -Xmx256m -Xmn16m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData --enable-native-access=ALL-UNNAMED \
    -Xlog:disable -Xlog:all=warning:stderr -cp /longhaul-router.jar dev.longhaul.links.packet.Main tun0
