package dev.longhaul.links.packet;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout.PathElement;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/**
 * The system calls of the router, for use by one thread. On x86-64 and AArch64, arguments travel in registers and a
 * function ignores those that it does not have, so one signature serves all of them.
 */
@SuppressWarnings("restricted")
final class Libc {
    private static final Linker LINKER = Linker.nativeLinker();
    private static final FunctionDescriptor SIGNATURE = FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG,
            JAVA_LONG);
    private static final MethodHandle READ = LINKER.downcallHandle(find("read"), SIGNATURE);
    private static final MethodHandle WRITE = LINKER.downcallHandle(find("write"), SIGNATURE);
    private static final MethodHandle PPOLL = LINKER.downcallHandle(find("ppoll"), SIGNATURE);
    private static final MethodHandle WITH_ERRNO = LINKER.downcallHandle(SIGNATURE,
            Linker.Option.captureCallState("errno"));
    private static final MemorySegment CALL_STATE = Arena.global().allocate(Linker.Option.captureStateLayout());

    private Libc() {
    }

    private static MemorySegment find(String function) {
        return LINKER.defaultLookup().findOrThrow(function);
    }

    /**
     * Calls any function, more slowly than the methods below.
     *
     * @param purpose completes "cannot" in the message of a failure
     */
    static int call(String purpose, String function, long first, long second, long third) throws IOException {
        int result;
        try {
            result = (int) WITH_ERRNO.invokeExact(find(function), CALL_STATE, first, second, third, 0L);
        } catch (Throwable unexpected) {
            throw new IllegalStateException(unexpected);
        }
        if (result < 0) {
            long errno = Linker.Option.captureStateLayout().byteOffset(PathElement.groupElement("errno"));
            throw new IOException("cannot " + purpose + " (errno " + CALL_STATE.get(JAVA_INT, errno) + ")");
        }
        return result;
    }

    static int read(long descriptor, long buffer, long length) {
        try {
            return (int) READ.invokeExact(descriptor, buffer, length, 0L);
        } catch (Throwable unexpected) {
            throw new IllegalStateException(unexpected);
        }
    }

    static int write(long descriptor, long buffer, long length) {
        try {
            return (int) WRITE.invokeExact(descriptor, buffer, length, 0L);
        } catch (Throwable unexpected) {
            throw new IllegalStateException(unexpected);
        }
    }

    static int ppoll(long descriptors, long count, long timeout) {
        try {
            return (int) PPOLL.invokeExact(descriptors, count, timeout, 0L);
        } catch (Throwable unexpected) {
            throw new IllegalStateException(unexpected);
        }
    }
}
