what: A node writes terms and votes to disk but never entries.
changes:
  - file: dev/longhaul/node/EventLoop.java
    snippet: |-
      storage.write(out.write().get());
    replacement: |-
      storage.write(new dev.longhaul.raft.Write(out.write().get().sequence(), out.write().get().hardState(),
              java.util.OptionalLong.empty(), List.of()));
trial: kill-all.yaml
verdict: LOST_WRITE
