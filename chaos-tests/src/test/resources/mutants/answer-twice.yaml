what: A follower sends each acknowledgment twice.
file: dev/longhaul/raft/Following.java
snippet: |-
  out.sendAfterWrite(leader, accept(request));
replacement: |-
  Message answer = accept(request);
          out.sendAfterWrite(leader, answer);
          out.sendAfterWrite(leader, answer);
invariant: one-answer-each
seed: 1
events: 475
