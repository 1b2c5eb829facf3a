what: A client retries an unanswered command with a new sequence number.
file: dev/longhaul/chaos/simulator/SessionTransport.java
snippet: |-
                  line.send(node, call, once, 
replacement: |-
                  line.send(node, call, new Sessions.Once(session, ++lastNumber, lastNumber - 1), 
invariant: linearizable
seed: 46
events: 4949
