what: A leader acknowledges a write as soon as the write is in its own log.
changes:
  - file: dev/longhaul/raft/RaftServer.java
    snippet: |-
      requests.await(replication.append(leadership, kind, command), request);
    replacement: |-
      long index = replication.append(leadership, kind, command);
      if (kind == Entry.Kind.COMMAND) {
          out.reply(new Reply.Done(request, index));
      } else {
          requests.await(index, request);
      }
  - file: dev/longhaul/node/PendingOperations.java
    snippet: |-
      machine.result(index)
    replacement: |-
      new Result.Written(index)
trial: cut-leader.yaml
verdict: LOST_WRITE
