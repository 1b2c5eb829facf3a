what: A follower keeps entries that conflict with the leader's.
changes:
  - file: dev/longhaul/raft/Following.java
    snippet: |-
      if (state.log.term(entry.index()) == entry.term()) {
    replacement: |-
      if (state.log.term(entry.index()) > 0) {
trial: cut-leader-then-others.yaml
verdict: STALE_READ
