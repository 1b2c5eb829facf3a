package dev.longhaul.chaos.tool.advice;

import dev.longhaul.regions.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Topology files for the tests of the advice. */
final class Topologies {
    static final String THREE_AND_TWO = """
            nodes: [main, main, main, second, second]
            roundTrips: {main: {second: 18}}
            """;
    static final String TWO_TWO_ONE = """
            nodes: [east, east, west, west, third]
            roundTrips: {east: {west: 18, third: 40}, west: {third: 50}}
            """;
    static final String DISTANT_NON_VOTERS = """
            nodes: [main, main, main, spare, spare]
            learners: [3, 4]
            roundTrips: {main: {spare: 70}}
            """;
    static final String SATELLITE = """
            nodes: [dc1, dc2, ship]
            clients: [dc1, dc2]
            roundTrips: {dc1: {dc2: 8, ship: 580}, dc2: {ship: 590}}
            """;

    private Topologies() {
    }

    /** Loads a topology from its nodes and RTTs. The RTT within a site is 0.3 ms unless the text gives one. */
    static World load(Path directory, String yaml) {
        try {
            return World.load(Files.writeString(directory.resolve("world.yaml"), "title: A test\nsource: assumed\n"
                    + (yaml.contains("local:") ? "" : "local: {roundTrip: 0.3, source: assumed}\n") + yaml).toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
