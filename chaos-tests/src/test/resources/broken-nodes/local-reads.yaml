what: A node serves reads from its own state without contacting a quorum.
changes:
  - file: dev/longhaul/node/KvApi.java
    snippet: |-
      path.size() == 2 && request.method().equals("GET") && stale
    replacement: |-
      path.size() == 2 && request.method().equals("GET")
trial: cut-leader.yaml
verdict: STALE_READ
