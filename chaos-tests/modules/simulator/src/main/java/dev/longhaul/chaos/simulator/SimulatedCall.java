package dev.longhaul.chaos.simulator;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.raft.Sessions;
import java.util.function.Consumer;

/**
 * A client's request at a node, and where the answer goes.
 *
 * @param call what is asked; null: to open a session
 * @param once which command of which session it is; null: of none
 */
record SimulatedCall(Transport.Call call, Sessions.Once once, Consumer<Answer> answer) {}
