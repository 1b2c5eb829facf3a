package dev.longhaul.chaos.simulator;

/** When a host looks whether its core's deadline has come. */
final class Wake extends Timer {
    private final Host host;

    Wake(Host host) {
        this.host = host;
    }

    @Override
    void fire() {
        host.woken();
    }
}
