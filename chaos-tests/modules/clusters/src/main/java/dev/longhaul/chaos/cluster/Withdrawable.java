package dev.longhaul.chaos.cluster;

import dev.longhaul.results.record.Access.Answer;
import java.time.Duration;

/** A kind of thing that people use at any node until somebody withdraws it: a token, or a secret's value. The node is asked itself, over no link. */
public interface Withdrawable {
    /** How the run directory calls it: {@code token}, {@code secret}, or {@code local} for a secret read from a node's own state. */
    String kind();

    /** Makes one at the node that leads; whether that was acknowledged. */
    boolean grant(int leader, String name, Duration patience) throws InterruptedException;

    /** Withdraws it at the node that leads; whether that was acknowledged. */
    boolean withdraw(int leader, String name, Duration patience) throws InterruptedException;

    /** Uses it at a node, as an application in the node's region does. */
    Answer use(int node, String name, Duration patience) throws InterruptedException;
}
