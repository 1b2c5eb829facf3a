package dev.longhaul.chaos.product.descriptor;

/** Whether this thread may read a file whose requests are still missing, as {@code longhaul up} does. */
public final class DraftMode {
    private static final ThreadLocal<Boolean> ON = ThreadLocal.withInitial(() -> false);

    private DraftMode() {
    }

    static boolean isOn() {
        return ON.get();
    }

    public static void set(boolean on) {
        ON.set(on);
    }
}
