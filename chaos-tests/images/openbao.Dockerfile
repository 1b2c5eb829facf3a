# Substitute for openbao/openbao:2.7.2, which is based on Alpine Linux and does not run as root.
ARG BASE=debian:bookworm-slim
FROM ${BASE} AS tools
COPY shared /shared
RUN /shared/apt-install busybox-static libcap2-bin
RUN /shared/alpine-layout openbao

FROM scratch
COPY --from=tools /alpine /
COPY bao /usr/bin/bao
RUN chown -R openbao:openbao /openbao /home/openbao && chmod 1777 /tmp && ln -s /usr/bin/bao /usr/bin/vault
# Descriptors that were written for Longhaul's earlier image name /bin/bao.
ARG OFFICIAL=true
RUN $OFFICIAL || ln -s /usr/bin/bao /bin/bao
ENV SUBSTITUTE_PROGRAM=bao
VOLUME /openbao/file /openbao/logs
EXPOSE 8200
USER openbao
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["server", "-dev", "-dev-no-store-token"]
