# Substitute for ghcr.io/shopify/toxiproxy:2.12.0, without the command line client.
FROM scratch
EXPOSE 8474
ENV LOG_LEVEL=info
COPY server /toxiproxy
ENTRYPOINT ["/toxiproxy"]
CMD ["-host=0.0.0.0"]
