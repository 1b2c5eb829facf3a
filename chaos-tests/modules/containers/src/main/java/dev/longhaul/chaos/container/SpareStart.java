package dev.longhaul.chaos.container;

/** Watches the start of a process that is no node yet. */
public interface SpareStart {
    /** Called all the time until it has rehearsed; lets some time go by. */
    void goesOn(long pid) throws InterruptedException;
}
