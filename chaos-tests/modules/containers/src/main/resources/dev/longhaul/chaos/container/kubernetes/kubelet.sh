# Runs containerd and the kubelet in the node's inner network namespace, and creates or joins the cluster once.
#   JOIN_TOKEN  kubeadm's bootstrap token
set -euo pipefail
shopt -s nullglob
trap 'tail -qn 15 /var/log/*.log </dev/null
  echo "error: the node cannot start, because this command failed: ${BASH_COMMAND%%<<*}"' ERR

echo 1 >/proc/sys/net/ipv4/ip_forward
# A connection from before kube-proxy's first rules would hang. A control plane must not be a shortcut between workers.
nft -f - <<END
table ip node {
  chain forwarding {
    type filter hook forward priority 10;
    ip daddr 10.96.0.0/12 meta l4proto tcp reject with tcp reset
    $([ "$NODE" != 0 ] || echo 'iifname "wan" oifname "wan" drop')
  }
}
END

mkdir -p /etc/cni/net.d /etc/kubernetes/manifests /var/volumes
cat >/etc/cni/net.d/10-longhaul.conflist <<END
{"cniVersion": "0.3.1", "name": "longhaul", "plugins": [
  {"type": "ptp", "mtu": 1450,
   "ipam": {"type": "host-local", "subnet": "10.244.$NODE.0/24", "routes": [{"dst": "0.0.0.0/0"}]}},
  {"type": "portmap", "capabilities": {"portMappings": true}}]}
END
cat >/run/containerd.toml <<END
version = 2
[plugins."io.containerd.grpc.v1.cri"]
$(grep -m 1 '^ *sandbox_image' /etc/containerd/config.toml)
# Lowering the score needs CAP_SYS_RESOURCE, and an AppArmor profile would be loaded for the whole host.
restrict_oom_score_adj = true
disable_apparmor = true
cni = {bin_dir = "/opt/cni/bin", conf_dir = "/etc/cni/net.d"}
END
containerd --config /run/containerd.toml &>>/var/log/containerd.log &
timeout 120 sh -c 'until [ -S /run/containerd/containerd.sock ]; do sleep 0.1; done'

declare -A followed
for log in /var/log/pods/*/*/*.log; do followed[$log]=earlier; done
while sleep 0.3; do
  [ ! -f /var/lib/kubelet/config.yaml ] || kubelet --config /var/lib/kubelet/config.yaml \
    --node-ip "10.200.0.$((NODE + 10))" --kubeconfig /etc/kubernetes/kubelet.conf \
    --bootstrap-kubeconfig /etc/kubernetes/bootstrap-kubelet.conf || true
done &>>/var/log/kubelet.log &

if [ ! -f /var/joined ]; then
  # The official image has these images in containerd's store already.
  archives=(/usr/share/images/node/*.tar)
  [ "$NODE" != 0 ] || archives+=(/usr/share/images/control-plane/*.tar)
  printf '%s\n' "${archives[@]}" | xargs -r -n 1 ctr --namespace k8s.io images import >/dev/null
  if [ "$NODE" = 0 ]; then
    . /longhaul/control-plane.sh
  else
    # kubeadm itself would retry only every 5 s.
    until curl --silent --insecure --noproxy '*' --max-time 5 \
      https://10.200.0.10:6443/api/v1/namespaces/kube-public/configmaps/cluster-info | grep jws- >/dev/null; do
      sleep 1
    done
    kubeadm join 10.200.0.10:6443 --token "$JOIN_TOKEN" --discovery-token-unsafe-skip-ca-verification \
      --skip-phases preflight &>/var/log/kubeadm.log
  fi
  touch /var/joined
  echo "joined the cluster after $SECONDS s"
fi

# The output of the product's pods becomes the node's log.
while sleep 1; do
  for log in /var/log/pods/*/*/*.log; do
    if [[ ! -v followed[$log] && $log != /var/log/pods/kube-system_* ]]; then
      followed[$log]=yes
      pod=${log#*_}
      tail -n +1 -F "$log" 2>/dev/null | stdbuf -oL sed -E "s/^\S+ \S+ \S+/${pod%%_*}:/" &
    fi
  done
done
