what: A leader sends the result of its oldest pending request to the client that sent the newest request.
file: dev/longhaul/raft/PendingRequests.java
snippet: |-
  Waiting done = waiting.removeFirst();
replacement: |-
  Waiting first = waiting.removeFirst();
              Waiting done = new Waiting(first.index(), waiting.isEmpty() ? first.request() : waiting.peekLast().request());
invariant: requests-are-answered
seed: 1
events: 779
