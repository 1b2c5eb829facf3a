package dev.longhaul.chaos.container;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A process in a node's container that can be the node's next life once it has rehearsed.
 *
 * @param sign a file that it makes then
 */
public record SpareNode(ProcessHandle process, Path sign) {
    /**
     * Whether it has rehearsed.
     *
     * @throws EngineException if it has ended, as one of an older image does
     */
    public boolean isReady() {
        if (!Files.exists(sign) && !process.isAlive()) {
            throw new EngineException("the pre-started process exited before it was needed");
        }
        return Files.exists(sign);
    }
}
