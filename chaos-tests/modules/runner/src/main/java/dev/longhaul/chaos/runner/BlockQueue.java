package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.plan.Block;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/** Decides which blocks of a phase have an open cluster. Thread-safe. */
final class BlockQueue {

    private final List<Block> waiting;
    private final List<Block> open = new ArrayList<>();
    private final ToIntFunction<Block> weight;
    private final Function<Block, Backlog> backlogs;
    private int room;

    /** @param room the weight of the clusters that may be open at once */
    BlockQueue(List<Block> blocks, int room, ToIntFunction<Block> weight, Function<Block, Backlog> backlogs) {
        waiting = new ArrayList<>(blocks);
        this.room = room;
        this.weight = weight;
        this.backlogs = backlogs;
    }

    /** Waits for room for the most urgent block; empty when no block is left. */
    synchronized Optional<Block> take() throws InterruptedException {
        while (!waiting.isEmpty()) {
            // A configuration that has a cluster loses nothing if a smaller block passes its next one.
            Optional<Block> next = waiting.stream()
                    .filter(block -> !hasCluster(block) || weight.applyAsInt(block) <= room)
                    .min(Comparator.comparingInt(this::priority).thenComparing(this::hasCluster))
                    .filter(block -> weight.applyAsInt(block) <= room);
            if (next.isPresent()) {
                waiting.remove(next.get());
                open.add(next.get());
                room -= weight.applyAsInt(next.get());
                return next;
            }
            wait();
        }
        return Optional.empty();
    }

    /** Returns whether a block must close its cluster before a trial, because another configuration is behind. */
    synchronized boolean mustYield(Block block, int priority) {
        List<Block> behind = waiting.stream().filter(other -> !hasCluster(other) && priority(other) < priority)
                .toList();
        return block.isResumable() && behind.stream().anyMatch(other -> weight.applyAsInt(other) > room);
    }

    /** @param unfinished whether the block continues later */
    synchronized void close(Block block, boolean unfinished) {
        open.remove(block);
        room += weight.applyAsInt(block);
        if (unfinished) {
            waiting.add(block);
        }
        notifyAll();
    }

    private int priority(Block block) {
        return backlogs.apply(block).priority(block);
    }

    private boolean hasCluster(Block block) {
        return open.stream().anyMatch(other -> other.plan() == block.plan());
    }
}
