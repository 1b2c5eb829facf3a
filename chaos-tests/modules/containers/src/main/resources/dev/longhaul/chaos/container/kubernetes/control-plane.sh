# Part of kubelet.sh: creates the control plane. Every timer that detects a lost node keeps its default.
# On a busy host, the kubelet would kill the only API server for being slow.
mkdir /run/patches
for pod in etcd kube-apiserver kube-controller-manager kube-scheduler; do
  echo '[{"op": "remove", "path": "/spec/containers/0/livenessProbe"}]' >"/run/patches/$pod+json.json"
done
cat >/run/kubeadm.yaml <<END
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
localAPIEndpoint: {advertiseAddress: 10.200.0.10}
bootstrapTokens: [{token: "$JOIN_TOKEN"}]
patches: {directory: /run/patches}
skipPhases: [preflight, addon, show-join-command]
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: $(kubeadm version --output short)
encryptionAlgorithm: ECDSA-P256
networking: {podSubnet: 10.244.0.0/16}
# For admission.yaml.
apiServer:
  extraArgs:
    - {name: feature-gates, value: MutatingAdmissionPolicy=true}
    - {name: runtime-config, value: admissionregistration.k8s.io/v1beta1=true}
# The control plane's syncs would compete with the product's for the host's disk.
etcd: {local: {extraArgs: [{name: unsafe-no-fsync, value: "true"}]}}
# A single instance would only lose its lease on a busy host.
scheduler: {extraArgs: [{name: leader-elect, value: "false"}]}
controllerManager: {extraArgs: [{name: leader-elect, value: "false"}]}
---
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
cgroupDriver: cgroupfs
# The kubelet must neither change the host nor react to the host's swap and disk usage.
protectKernelDefaults: true
oomScoreAdj: 0
failSwapOn: false
imageGCHighThresholdPercent: 100
evictionHard: {nodefs.available: "0%", nodefs.inodesFree: "0%", imagefs.available: "0%"}
resolvConf: ""
---
apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
oomScoreAdj: 0
conntrack: {maxPerCore: 0, tcpEstablishedTimeout: 0s, tcpCloseWaitTimeout: 0s}
iptables: {localhostNodePorts: false}
END
kubeadm init --config /run/kubeadm.yaml --skip-token-print &>/var/log/kubeadm.log

# With patches, kubeadm prints invalid YAML.
sed -i '/^patches:/d' /run/kubeadm.yaml
manifest() { kubeadm init phase addon "$1" --config /run/kubeadm.yaml --print-manifest 2>>/var/log/kubeadm.log; }
{
  # Without privileges, kube-proxy cannot write a sysctl. Without a CPU request, it starves on a busy host.
  manifest kube-proxy | sed -e 's/privileged: true/capabilities: {add: [NET_ADMIN]}/' \
    -e 's/imagePullPolicy: .*/resources: {requests: {cpu: 100m}}/'
  echo ---
  # CoreDNS has no upstream server, and shares the fate of the control plane. It need not wait for kube-proxy.
  api='{name: KUBERNETES_SERVICE_HOST, value: 10.200.0.10}, {name: KUBERNETES_SERVICE_PORT, value: "6443"}'
  manifest coredns | sed -e '/forward \./,/}/d; /cache 30/,/}/d; /^ *loop$/d; s/replicas: 2/replicas: 1/' \
    -e "s,kubernetes.io/os: linux,kubernetes.io/hostname: $HOSTNAME,; s/imagePullPolicy: .*/env: [$api]/"
} | kubectl --kubeconfig /etc/kubernetes/admin.conf create --validate=false --filename - >/dev/null
