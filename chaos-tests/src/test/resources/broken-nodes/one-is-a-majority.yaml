what: The quorum size is one too small. The node's own checks for a second leader and for overwritten committed entries are also disabled.
mutant: majority-one-too-few
changes:
  - file: dev/longhaul/raft/Following.java
    snippet: |-
      if (entry.index() <= state.commitIndex) {
    replacement: |-
      if (entry.index() < 0) {
  - file: dev/longhaul/raft/Following.java
    snippet: |-
      request.term() == state.currentTerm && state.leadership() != null
    replacement: |-
      request.term() < 0
trial: cut-all-apart.yaml
verdict: SAME_TERM_LEADERS
