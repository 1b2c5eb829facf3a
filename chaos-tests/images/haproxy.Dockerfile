# Substitute for haproxy:2.6.12, from Debian's packages. It does not run as root.
ARG BASE=debian:bookworm-slim
FROM ${BASE}
COPY shared /shared
RUN /shared/apt-install haproxy \
    && groupmod -g 99 haproxy && usermod -u 99 haproxy \
    && ln /usr/sbin/haproxy /usr/local/sbin/ && mkdir /usr/local/etc/haproxy \
    && cp /shared/entrypoint /usr/local/bin/docker-entrypoint.sh
# Longhaul's earlier image had the program at Debian's path.
ARG OFFICIAL=true
RUN ! $OFFICIAL || rm /usr/sbin/haproxy
ENV SUBSTITUTE_PROGRAM=haproxy
STOPSIGNAL SIGUSR1
USER haproxy
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["haproxy", "-f", "/usr/local/etc/haproxy/haproxy.cfg"]
