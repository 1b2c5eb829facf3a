/**
 * Histories of operations as clients saw them, and the formats in which they come: a run's {@code history.ndjson}, what Jepsen writes, and the two
 * kinds of log that Porcupine's tests use. Readers refuse a line that they do not understand, with file, line and what would be right; writers
 * hand a history on to other checkers. Nothing here judges a history: that is {@code dev.longhaul.results.safety}.
 *
 * <p>Start reading at {@link dev.longhaul.results.safety.history.History}. A file of Jepsen's becomes one in four steps: its text
 * ({@code HistoryFile}), the events in it ({@code EdnEvents}, {@code JsonEvents}, {@code OperationLines}), their order and pairs ({@code Clocks},
 * {@code Chronology}, {@code Pairing}), and what they mean ({@code JepsenHistory}, {@code EtcdLog}).
 */
package dev.longhaul.results.safety.history;
