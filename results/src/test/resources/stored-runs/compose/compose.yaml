services:
  primary:
    image: longhaul/valkey:9.1.0
    command: valkey-server --protected-mode no --appendonly yes --appendfsync always
    restart: always
  replica:
    image: longhaul/valkey:9.1.0
    command: valkey-server --protected-mode no --replicaof primary 6379
