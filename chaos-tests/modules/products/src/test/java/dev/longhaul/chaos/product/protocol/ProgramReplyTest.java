package dev.longhaul.chaos.product.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.product.protocol.ProgramReply.NoReply;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProgramReplyTest {
    @Test
    void aNodeIsNamedByItsNumberAndWhatIsNullIsNotThere() throws NoReply {
        ProgramReply reply = ProgramReply.read("{\"id\":3,\"is\":\"done\",\"value\":null,\"leader\":2}");

        assertEquals(3, reply.id());
        assertEquals(200, reply.answer().status());
        assertEquals("{\"id\":3,\"is\":\"done\",\"leader\":\"#2\"}", reply.answer().body());
    }

    @Test
    void whatSaysThatNothingIsKnownIsNoAnswer() throws NoReply {
        assertTrue(ProgramReply.read("{\"id\":3,\"is\":\"unknown\"}").saysNothing());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "3", "[]", "{\"is\":\"done\"}", "{\"id\":\"3\",\"is\":\"done\"}", "{\"id\":3}",
            "{\"id\":1.5,\"is\":\"done\"}", "{\"id\":3,\"is\":\"Done\"}", "{\"id\":3"})
    void whatIsNoAnswerIsRefused(String line) {
        assertTrue(
                assertThrows(NoReply.class, () -> ProgramReply.read(line)).getMessage().startsWith("printed '" + line));
    }
}
