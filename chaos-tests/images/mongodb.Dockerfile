# MongoDB with its Python driver, for MongoDbAcceptance. The official image lacks the driver, and conda-forge's package
# has no shell, so neither image can replace the other.
ARG BASE=debian:bookworm-slim
FROM ${BASE}
LABEL org.opencontainers.image.licenses=SSPL-1.0
COPY shared /shared
RUN /shared/apt-install python3-pymongo && mkdir -p /data/db
COPY lib /opt/mongodb/lib
COPY mongod /opt/mongodb/bin/
RUN ln -s /opt/mongodb/bin/mongod /usr/local/bin/ && mongod --version
EXPOSE 27017
CMD ["mongod"]
