what: The quorum size is one too small. In addition, the node does not check whether its term has a second leader, or whether it overwrites a committed entry.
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
