package dev.longhaul.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Crashes at every place where there can be one, not only at some. */
@Tag("long")
class PowerCutTest {
    /** P5, P6, P7 and P23: between two parts of a write, between a write and what waits for it, between two messages. */
    @ParameterizedTest
    @CsvSource({"0,1", "7,1", "7,2"})
    void aPowerCutBetweenAnyTwoEffectsTakesNothingBack(int protections, long seed) {
        PowerCutScenario undisturbed = new PowerCutScenario(protections, seed, Long.MAX_VALUE);
        undisturbed.play();
        undisturbed.hasSeenAll();
        for (long effects = 0; effects < undisturbed.victim.effects; effects++) {
            PowerCutScenario cut = new PowerCutScenario(protections, seed, effects);
            try {
                cut.play();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("power cut after " + effects + " effects", e);
            }
            assertEquals(2, cut.victim.life());
        }
    }
}
