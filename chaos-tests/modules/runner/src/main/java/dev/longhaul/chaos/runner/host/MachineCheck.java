package dev.longhaul.chaos.runner.host;

import dev.longhaul.chaos.runner.console.TrialWords;
import java.util.Optional;
import java.util.function.Consumer;

/** Says before the first trial how busy the machine is and what that costs, after a short wait for quiet where it is. */
final class MachineCheck {
    /** Looks at the machine for a while. */
    interface Look {
        BackgroundLoad load() throws InterruptedException;
    }

    private final Look look;
    private final int patience;
    private final Consumer<String> told;
    private BackgroundLoad last;

    /**
     * @param look takes about 2 s
     * @param patience how often it is looked at again before the run begins all the same
     */
    MachineCheck(Look look, int patience, Consumer<String> told) {
        this.look = look;
        this.patience = patience;
        this.told = told;
    }

    /** @return how many of the worlds can do something at once */
    int carries(int worlds) throws InterruptedException {
        BackgroundLoad load = look.load();
        if (load.busy()) {
            if (patience > 0) {
                told.accept("The host is busy: " + load.told() + ". Waiting up to " + 2 * patience
                        + " s for it to become idle.");
            }
            for (int i = 0; i < patience && load.busy(); i++) {
                load = look.load();
            }
        }
        last = load;
        int carries = load.busy() ? Math.min(worlds, load.carries()) : worlds;
        told.accept((load.busy() ? "The host is busy: " : "The host is idle: ") + load.told()
                + cost(load, carries, worlds));
        return carries;
    }

    /** Describes the load under which the run starts, if {@link #carries} left the host busy. */
    Optional<String> busyLoad() {
        return Optional.ofNullable(last).filter(BackgroundLoad::busy).map(BackgroundLoad::told);
    }

    private static String cost(BackgroundLoad load, int carries, int worlds) {
        if (carries < worlds) {
            return ". Testing " + TrialWords.count(carries, "cluster") + " at a time instead of " + worlds
                    + ", so the run takes longer.";
        }
        return load.busy() ? ". Timings will be less precise, and trials may be discarded." : ".";
    }
}
