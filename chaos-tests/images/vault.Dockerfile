# Substitute for hashicorp/vault:2.0.1, which is based on Alpine Linux and does not run as root.
ARG BASE=debian:bookworm-slim
FROM ${BASE} AS tools
COPY shared /shared
RUN /shared/apt-install busybox-static libcap2-bin
COPY vault /
# setcap, and Vault as conda-forge builds it, need Debian's shared libraries.
RUN /shared/alpine-layout vault \
    && cp -L --parents /sbin/setcap $(ldd /sbin/setcap /vault | grep -o '/lib[^ ]*' | sort -u) /alpine

FROM scratch
LABEL org.opencontainers.image.licenses=BUSL-1.1
COPY --from=tools /alpine /
COPY vault /bin/vault
RUN chown -R vault:vault /vault /home/vault && chmod 1777 /tmp
# The program of this release starts only with IPC_LOCK. Descriptors that were written for Longhaul's earlier image do not grant it.
ARG OFFICIAL=true
RUN ! $OFFICIAL || setcap cap_ipc_lock=+ep /bin/vault
ENV NAME=vault SUBSTITUTE_PROGRAM=vault
VOLUME /vault/file /vault/logs
EXPOSE 8200
USER vault
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["server", "-dev"]
