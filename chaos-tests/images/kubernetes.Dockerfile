# Substitute for kindest/node:v1.34.3, with Debian's older containerd, and without systemd or kind's entry point. The
# original has Kubernetes's own images in containerd's store. Here they are archives, which a node imports as it starts.
ARG BASE=debian:bookworm-slim
FROM ${BASE} AS packages
COPY shared/apt-install /
RUN /apt-install containerd runc containernetworking-plugins iptables nftables iproute2 curl procps busybox-static \
    && mkdir -p /opt/cni && ln -s /usr/lib/cni /opt/cni/bin

FROM packages AS images
COPY . /programs
RUN bash /programs/archives

FROM packages
COPY kubeadm kubelet kubectl /usr/bin/
COPY --from=images /out /
