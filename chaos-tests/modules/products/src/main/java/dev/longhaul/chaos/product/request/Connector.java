package dev.longhaul.chaos.product.request;

import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.client.Wires;
import dev.longhaul.chaos.cluster.RunNotes;
import dev.longhaul.chaos.product.descriptor.Ask.HttpAsked;
import dev.longhaul.chaos.product.descriptor.DescriptorFailure;
import dev.longhaul.chaos.product.log.HttpAnswer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Carries requests to the nodes of one cluster, and back what they answer. Used by several threads. */
public interface Connector extends AutoCloseable {
    /** Begins the text by which an answer names a node by its number. */
    String NUMBER = "#";

    /**
     * Once, before all else: begins what it needs.
     *
     * @throws DescriptorFailure if that cannot be had, with what helps
     */
    default void begin(RunNotes notes) {
    }

    /**
     * Asks once, for the harness itself: set-up, who leads, polls, tokens.
     *
     * @return as descriptors read it: a status, and a body that may be JSON
     * @throws IOException if there is no answer in time, or one that is too long
     */
    HttpAnswer ask(InetSocketAddress node, HttpAsked asked, Duration within) throws IOException, InterruptedException;

    /** Like {@link #ask}, for a frequent request with a short timeout. The call may ignore an interrupt. */
    default HttpAnswer poll(InetSocketAddress node, HttpAsked asked, Duration within)
            throws IOException, InterruptedException {
        return ask(node, asked, within);
    }

    /** Opens a response of any length. Reading fails once the time is over. */
    default InputStream download(InetSocketAddress node, HttpAsked asked, Duration within)
            throws IOException, InterruptedException {
        throw new IOException("only HTTP can carry a backup");
    }

    /** Sends a request whose body is a file. */
    default HttpAnswer upload(InetSocketAddress node, HttpAsked asked, Path body, Duration within)
            throws IOException, InterruptedException {
        throw new IOException("only HTTP can carry a backup");
    }

    /** How clients reach the nodes; called once for each load. */
    Transport.Maker clients(Wires wires, Dialect dialect);

    /** Why a node of an installation lets nobody in, and what helps; empty also if it does not answer. */
    default Optional<String> refusal(InetSocketAddress node) {
        return Optional.empty();
    }

    /** Ends what it has begun for {@link #ask}. */
    @Override
    default void close() {
    }
}
