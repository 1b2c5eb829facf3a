# Substitute for consul:1.7.3, which is based on Alpine Linux. Its entry point script switches from root to the user consul.
ARG BASE=debian:bookworm-slim
FROM ${BASE} AS tools
COPY shared /shared
RUN /shared/apt-install busybox-static
RUN /shared/alpine-layout consul && rmdir /alpine/consul/file /alpine/consul/logs && mkdir /alpine/consul/data

FROM scratch
LABEL org.opencontainers.image.licenses=MPL-2.0
COPY --from=tools /alpine /
COPY consul /bin/consul
RUN chown -R consul:consul /consul /home/consul && chmod 1777 /tmp
ENV SUBSTITUTE_PROGRAM=consul
VOLUME /consul/data
EXPOSE 8300 8301 8301/udp 8302 8302/udp 8500 8600 8600/udp
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["agent", "-dev", "-client", "0.0.0.0"]
