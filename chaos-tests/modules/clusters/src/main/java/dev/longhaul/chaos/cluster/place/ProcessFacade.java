package dev.longhaul.chaos.cluster.place;

import dev.longhaul.chaos.engine.ClockOffset;
import java.util.function.Consumer;

/** The base of the deprecated process classes. It forwards every call to their replacement. */
abstract class ProcessFacade implements NodeProcess {
    private final NodeProcess process;

    ProcessFacade(NodeProcess process) {
        this.process = process;
    }

    @Override
    public String name() {
        return process.name();
    }

    @Override
    public boolean alive() {
        return process.alive();
    }

    @Override
    public long pid() {
        return process.pid();
    }

    @Override
    public void lines(Consumer<String> listener) throws InterruptedException {
        process.lines(listener);
    }

    @Override
    public ClockOffset wallClock() {
        return process.wallClock();
    }

    @Override
    public String end() {
        return process.end();
    }

    @Override
    public boolean killsAtOnce() {
        return process.killsAtOnce();
    }

    @Override
    public void kill() {
        process.kill();
    }

    @Override
    public Death awaitDeath() throws InterruptedException {
        return process.awaitDeath();
    }

    @Override
    public boolean retire() {
        return process.retire();
    }

    @Override
    public boolean rests() {
        return process.rests();
    }

    @Override
    public boolean pause() {
        return process.pause();
    }

    @Override
    public void resume() {
        process.resume();
    }
}
