package dev.longhaul.chaos.system;

/** Whether this thread may read a file whose requests are still missing, as {@code longhaul up} does. */
final class DraftMode {
    private static final ThreadLocal<Boolean> ON = ThreadLocal.withInitial(() -> false);

    private DraftMode() {
    }

    static boolean isOn() {
        return ON.get();
    }

    static void set(boolean on) {
        ON.set(on);
    }
}
