package dev.longhaul.chaos.product.protocol;

import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.chaos.product.request.Connector;
import dev.longhaul.chaos.product.request.Contact;
import dev.longhaul.chaos.product.request.Driver;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Shell commands, such as a vendor's CLI. A command that exits with 0 answers with status 200 and its standard output.
 * Any other command answers with status 500 and all of its output.
 */
public final class Command implements Driver {
    @Override
    public String name() {
        return "command";
    }

    @Override
    public List<String> methods() {
        return List.of(IN_REGION, IN_SERVICE);
    }

    @Override
    public String example() {
        return "RUN valkey-cli -h $HOST get ${key}";
    }

    @Override
    public Optional<Needed> needed() {
        return Optional.of(new Needed("program", "{command: [/bin/sh], images: [valkey/valkey]}"));
    }

    @Override
    public Optional<String> body(Collection<String> names) {
        return Optional.of("");
    }

    @Override
    public Optional<String> missing(SystemDescriptor system) {
        return system.program().flatMap(program -> (program.inRegion()
                ? ProgramFiles.missing(program, true)
                : Optional.of("commands run in a container. Add 'images'."))
                .map(problem -> "cannot be tested: " + program.place() + ": " + problem));
    }

    @Override
    public boolean startsProcesses() {
        return true;
    }

    @Override
    public Connector connector(Contact cluster) {
        return new CommandConnector(cluster);
    }

    static HttpAnswer answer(long exitCode, String output, String errors) {
        return exitCode == 0
                ? HttpAnswer.of(200, output.stripTrailing())
                : HttpAnswer.of(500, (output + errors).stripTrailing() + " (exit code " + exitCode + ")");
    }
}
