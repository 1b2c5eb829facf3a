package dev.longhaul.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.raft.Message;
import dev.longhaul.raft.Recovered;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class NewcomerTest {
    private final List<String> said = new ArrayList<>();
    private final Newcomer newcomer = new Newcomer(new ConfigReader(Flags.read(new String[]{"0", "--peers",
            "0=127.0.0.1:1,1=127.0.0.1:2"})).toConfig(), Recovered.EMPTY, new Remarks(said::add));

    private static Message heartbeat(long term, long last, long committed) {
        return new Message.AppendEntries(term, last, last == 0 ? 0 : 1, List.of(), committed, 0);
    }

    @Test
    void aLeaderJustElectedTellsByItsLogThatDataAreMissed() {
        newcomer.heard(heartbeat(2, 7, 0));
        assertEquals(1, said.size());
        assertTrue(said.get(0).contains(" was empty, but the cluster already has 7 log"
                + " entries (term 2). "), said::toString);
    }

    @Test
    void whoHasLedMissesNothingWhenAnotherLeads() {
        newcomer.heard(new Message.AppendEntriesReply(1, true, 3, 0, 0, 0));
        newcomer.heard(heartbeat(2, 7, 7));
        assertEquals(List.of(), said);
    }

    @Test
    void inANewClusterNothingIsMissedNorLater() {
        newcomer.heard(heartbeat(1, 1, 1));
        newcomer.heard(heartbeat(1, 9, 9));
        assertEquals(List.of(), said);
    }
}
