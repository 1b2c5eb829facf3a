package dev.longhaul.chaos.product.request;

import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.client.Wires;
import dev.longhaul.chaos.cluster.RunNotes;
import dev.longhaul.chaos.product.descriptor.Ask.HttpAsked;
import dev.longhaul.chaos.product.descriptor.Operation;
import dev.longhaul.chaos.product.descriptor.Protocol;
import dev.longhaul.chaos.product.descriptor.Protocols;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.log.HttpAnswer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Those of all protocols of a system: each request goes by its own. */
public final class Connectors implements Connector {
    private final Map<Protocol, Connector> all;
    private final SystemDescriptor system;

    public Connectors(Contact cluster) {
        all = cluster.system().protocols().stream()
                .collect(Collectors.toMap(protocol -> protocol, protocol -> Driver.of(protocol).connector(cluster)));
        system = cluster.system();
    }

    @Override
    public void begin(RunNotes notes) {
        all.values().forEach(connector -> connector.begin(notes));
    }

    @Override
    public HttpAnswer ask(InetSocketAddress node, HttpAsked asked, Duration within)
            throws IOException, InterruptedException {
        return all.get(Protocols.of(asked.method())).ask(node, asked, within);
    }

    @Override
    public HttpAnswer poll(InetSocketAddress node, HttpAsked asked, Duration within)
            throws IOException, InterruptedException {
        return all.get(Protocols.of(asked.method())).poll(node, asked, within);
    }

    @Override
    public InputStream download(InetSocketAddress node, HttpAsked asked, Duration within)
            throws IOException, InterruptedException {
        return all.get(Protocols.of(asked.method())).download(node, asked, within);
    }

    @Override
    public HttpAnswer upload(InetSocketAddress node, HttpAsked asked, Path body, Duration within)
            throws IOException, InterruptedException {
        return all.get(Protocols.of(asked.method())).upload(node, asked, body, within);
    }

    @Override
    public Transport.Maker clients(Wires wires, Dialect dialect) {
        Map<Protocol, Transport.Maker> makers = system.clientProtocols()
                .collect(Collectors.toMap(protocol -> protocol, protocol -> all.get(protocol).clients(wires, dialect)));
        if (makers.size() == 1 && system.operations().values().stream().allMatch(Operation::isPlain)) {
            return makers.get(system.protocol());
        }
        return (client, idleLost) -> new StepTransport(wires, dialect, makers.keySet().stream()
                .collect(Collectors.toMap(protocol -> protocol, protocol -> makers.get(protocol).of(client, idleLost))),
                system.protocol());
    }

    @Override
    public Optional<String> refusal(InetSocketAddress node) {
        return all.get(system.protocol()).refusal(node);
    }

    @Override
    public void close() {
        all.values().forEach(Connector::close);
    }
}
