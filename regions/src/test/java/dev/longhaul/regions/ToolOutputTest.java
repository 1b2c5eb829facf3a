package dev.longhaul.regions;

import static dev.longhaul.regions.Measurements.assertHas;
import static dev.longhaul.regions.Measurements.pingLoss;
import static dev.longhaul.regions.Measurements.resource;
import static dev.longhaul.regions.Measurements.rtt;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ToolOutputTest {
    private static final String TO_AMS = "[{file: out.txt, from: fra, to: ams}]";

    @TempDir
    Path folder;

    private Measurements output(String text) {
        return new Measurements(folder).with("out.txt", text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"""
            $ ping -D -O db.example
            PING db.example (192.0.2.11) 56(84) bytes of data.
            [1772445600.1] 64 bytes from other.example (192.0.2.11): icmp_seq=1 ttl=56 time=7.00 ms
            [1772445602.1] no answer yet for icmp_seq=2
            [1772445602.1] 64 bytes from other.example (192.0.2.11): icmp_seq=3 ttl=56 time=8.00 ms
            [1772445602.2] 64 bytes from other.example (192.0.2.11): icmp_seq=3 ttl=56 time=99.0 ms (DUP!)
            [1772445602.5] 64 bytes from other.example (192.0.2.11): icmp_seq=2 ttl=56 time=1400 ms
            [1772445603.1] From 192.0.2.1 icmp_seq=4 Destination Host Unreachable
            """, """
            PING db(db.example (2001:db8::1)) 56 data bytes
            64 bytes from db.example (2001:db8::1): icmp_seq=2 ttl=56 time=7.00 ms
            64 bytes from db.example (2001:db8::1): icmp_seq=3 ttl=56 time=8.00 ms
            64 bytes from db.example (2001:db8::1): icmp_seq=4 ttl=56 time=30.0 ms
            ^C
            --- db ping statistics ---
            4 packets transmitted, 3 received, 25% packet loss, time 3004ms
            rtt min/avg/max/mdev = 7.000/15.000/30.000/10.614 ms
            """, """
            PING 192.0.2.11 (192.0.2.11): 56 data bytes
            64 bytes from 192.0.2.11: icmp_seq=0 ttl=56 time=7.000 ms
            Request timeout for icmp_seq 1
            64 bytes from 192.0.2.11: icmp_seq=2 ttl=56 time=8.000 ms
            64 bytes from 192.0.2.11: icmp_seq=3 ttl=56 time=30.000 ms

            --- 192.0.2.11 ping statistics ---
            4 packets transmitted, 3 packets received, 25.0% packet loss
            round-trip min/avg/max/stddev = 7.000/15.000/30.000/10.614 ms
            """, """
            64 bytes from 2001:db8::1: seq=65534 ttl=56 time=7.000 ms
            64 bytes from 2001:db8::1: seq=0 ttl=56 time=8.000 ms
            64 bytes from 2001:db8::1: seq=1 ttl=56 time=30.000 ms
            """, """
            Pinging db.example [192.0.2.11] with 32 bytes of data:
            Reply from 192.0.2.11: bytes=32 time<1ms TTL=56
            Reply from 192.0.2.1: Destination host unreachable.
            Reply from 192.0.2.11: bytes=32 time=8ms TTL=56
            Reply from 192.0.2.11: bytes=32 time=30ms TTL=56

            Ping statistics for 192.0.2.11:
                Packets: Sent = 4, Received = 4, Lost = 0 (0% loss),
            Approximate round trip times in milli-seconds:
                Minimum = 0ms, Maximum = 30ms, Average = 12ms
            """, """
            Reply from 2001:db8::1: time=7ms
            Request timed out.
            Reply from 2001:db8::1: time=8ms
            Reply from 2001:db8::1: time=30ms
            """, """
            PING db (192.0.2.11) 56(84) bytes of data.
            64 bytes from 192.0.2.11: icmp_seq=1 ttl=56 time=7.00 ms
            64 bytes from 192.0.2.11: icmp_seq=2 ttl=56 time=8.00 ms
            PING db (192.0.2.11) 56(84) bytes of data.
            64 bytes from 192.0.2.11: icmp_seq=1 ttl=56 time=30.0 ms
            --- db ping statistics ---
            2 packets transmitted, 1 received, 50% packet loss, time 1001ms
            rtt min/avg/max/mdev = 30.000/30.000/30.000/0.000 ms
            """, """
            64 bytes from 192.0.2.11: icmp_seq=1 ttl=56 time=7.00 ms
            ...
            64 bytes from 192.0.2.11: icmp_seq=7 ttl=56 time=8.00 ms
            64 bytes from 192.0.2.11: icmp_seq=9 ttl=56 time=30.0 ms
            """, """
            100 packets transmitted, 75 received, +3 errors, 25% packet loss, time 99001ms
            rtt min/avg/max/mdev = 7.000/8.000/30.000/0.105 ms, pipe 2
            """, """
            [1772445600.25345] db : [0], 64 bytes, 7.00 ms (7.00 avg, 0% loss)
            [1772445601.25345] db : [1], timed out (7.00 avg, 50% loss)
            [1772445602.25345] db : [2], 64 bytes, 8.00 ms (7.50 avg, 33% loss)
            [1772445603.25345] db : [3], 64 bytes, 30.0 ms (15.0 avg, 25% loss)

            db : xmt/rcv/%loss = 4/3/25%, min/avg/max = 7.00/15.0/30.0
            """, "db : 7.00 - 8.00 130", """
            HOST: vm                    Loss%   Snt   Last   Avg  Best  Wrst StDev
              1.|-- ???                 100.0     4    0.0   0.0   0.0   0.0   0.0
              2.|-- db (192.0.2.11)     25.0%     4    7.0   8.0   7.0   9.0   0.8
            """})
    void eachToolGivesItsMedianAndItsLoss(String text) {
        World world = output(text).load("fra, ams", TO_AMS);
        assertEquals(8, rtt(world, 0, 1), 1e-9);
        assertEquals(0.25, pingLoss(world, 0, 1), 1e-9);
    }

    @Test
    void theLastLineOfPingIsEnough() {
        assertEquals(8, rtt(output("rtt min/avg/max/mdev = 7.0/8.0/9.0/0.1 ms").load("fra, ams", TO_AMS), 0, 1));
    }

    @Test
    void consulNamesBothEnds() {
        World world = output(resource("consul.txt")).load("fra, ams, waw", "out.txt");
        assertEquals(8.104, rtt(world, 0, 1), 1e-9);
        assertEquals(24.92, rtt(world, 2, 1), 1e-9);
        assertHas(output("Estimated server1.dc1 <-> ams rtt: 8.104 ms").refused("fra, ams", "out.txt"),
                "The measurements name server1.dc1, ams", "hosts: {NAME: fra}");
    }

    @Test
    void theErrorShowsHowToNameTheSites() {
        Measurements files = output(resource("ping.txt"));
        assertHas(files.refused("fra, ams", "out.txt"), "out.txt:1: the output does not say at which site",
                "matrix: [{file: out.txt, from: SITE}] (SITE is one of fra, ams)");
        assertEquals(8.015, rtt(files.load("fra, ams", "[{file: out.txt, from: fra}]"), 0, 1), 1e-9);
        assertHas(files.refused("a, b", "out.txt"), "{file: out.txt, from: SITE, to: SITE}");
        assertHas(files.refused("a, b", "[{file: out.txt, from: a}]"), "entry of out.txt", "to: SITE");
        assertEquals(8.015, rtt(files.load("a, b", "{file: out.txt, from: a, hosts: {192.0.2.11: b}}"), 0, 1), 1e-9);
        assertHas(files.refused("fra, ams", "[{file: out.txt, from: ams}]"), "from ams to ams are too slow");
    }

    @Test
    void filesOfSeveralToolsAreCombinedAndALogWinsOverATable() {
        Measurements files = output(resource("fping.txt")).with("m.csv", "from,to,rtt_ms\nams,waw,25\nwaw,fra,99");
        World world = files.load("fra, ams, waw", "[m.csv, {file: out.txt, from: fra}]");
        assertEquals(21.4, rtt(world, 0, 2), 1e-9);
        assertEquals(25, rtt(world, 1, 2), 1e-9);
        assertEquals(0.05, pingLoss(world, 0, 2), 1e-9);
        assertEquals(0, pingLoss(world, 0, 1));
        assertHas(files.refused("fra, ams", TO_AMS), "out.txt:2: 'to' names one site", "hosts: {\"ams\": SITE");
        assertHas(files.load("fra, ams", "{file: out.txt, from: fra}").sources().get("notes"), "pings to waw");
    }

    @Test
    void mtrNamesItsOwnHostAndEndsAtTheTarget() {
        assertEquals(8.1, rtt(output(resource("mtr.txt")).load("fra, ams", "out.txt"), 0, 1), 1e-9);
    }

    @Test
    void aTargetThatNeverRepliesIsRefused() {
        assertHas(output("PING ams (192.0.2.11) 56(84) bytes of data.\n\n--- ams ping statistics ---\n"
                + "5 packets transmitted, 0 received, 100% packet loss, time 4009ms").refused("fra, ams", TO_AMS),
                "out.txt:1: no RTT between fra and ams: every ping failed");
    }

    @Test
    void aSummaryGivesJitterThatSpikesDoNotInflate() {
        String summary = "100 packets transmitted, 100 received\nrtt min/avg/max/mdev = 90/100/%s ms";
        assertEquals(0.049, output(summary.formatted("110/2")).load("fra, ams", TO_AMS).jitterShare(), 1e-3);
        assertEquals(0.1, output(summary.formatted("900/80")).load("fra, ams", TO_AMS).jitterShare(), 1e-9);
    }
}
