what: A node restores sessions from a snapshot without their results, so it cannot detect duplicates.
file: dev/longhaul/node/SavedSessions.java
snippet: |-
  one.results().put(number, Wire.exactly(Unpooled.wrappedBuffer(bytes.array()), AnswerCodec::readResult));
replacement: |-
  ;
invariant: snapshot-equals-log
seed: 19
events: 857
