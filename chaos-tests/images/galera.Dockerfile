# Substitute for mariadb:10.11, which includes Galera, from Debian's packages.
ARG BASE=debian:bookworm-slim
FROM ${BASE}
COPY shared /shared
RUN groupadd -r -g 999 mysql && useradd -r -u 999 -g mysql mysql \
    && /shared/apt-install mariadb-server \
    && rm -rf /var/lib/mysql && install -d -o mysql -g mysql /var/lib/mysql \
    && cp /shared/entrypoint /usr/local/bin/docker-entrypoint.sh
ENV LANG=C.UTF-8 SUBSTITUTE_PROGRAM=mariadbd
VOLUME /var/lib/mysql
EXPOSE 3306
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["mariadbd"]
