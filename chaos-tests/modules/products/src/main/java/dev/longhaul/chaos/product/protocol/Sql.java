package dev.longhaul.chaos.product.protocol;

import dev.longhaul.chaos.product.descriptor.Libraries;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.request.Connector;
import dev.longhaul.chaos.product.request.Contact;
import dev.longhaul.chaos.product.request.Driver;
import java.util.List;
import java.util.Optional;

/** Statements, by the JDBC driver that takes {@code connect}. */
public final class Sql implements Driver {
    @Override
    public String name() {
        return "SQL";
    }

    @Override
    public List<String> methods() {
        return List.of("SQL");
    }

    @Override
    public String example() {
        return "SQL select 1";
    }

    @Override
    public Optional<Needed> needed() {
        return Optional.of(new Needed("connect", "jdbc:postgresql://${address}/postgres?user=me"));
    }

    @Override
    public Optional<String> missing(SystemDescriptor system) {
        Libraries libraries = system.requirements().libraries();
        return libraries.toFetch().isEmpty()
                ? Drivers.of(libraries).missing(system.connect().orElseThrow())
                : Optional.empty();
    }

    /** A driver that is built in, or in {@code CLASSPATH}, makes the download unnecessary. */
    @Override
    public boolean needsLibraries(SystemDescriptor system) {
        return Drivers.of(new Libraries(List.of(), Optional.empty(), "")).missing(system.connect().orElseThrow())
                .isPresent();
    }

    @Override
    public Connector connector(Contact cluster) {
        return new SqlConnector(Drivers.of(cluster.system().requirements().libraries()), cluster::connect);
    }

    @Override
    public boolean connectsSlowly() {
        return true;
    }
}
