package dev.longhaul.regions;

import java.util.AbstractCollection;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/** An append-only sequence that stores a ping in about five bytes, without rounding. Other samples stay objects. */
final class PackedSamples extends AbstractCollection<Sample> {
    private static final Sample LOST_PING = Sample.failed(1);
    /** An entry starts with one of these codes, or with a ping's RTT in microseconds and then its time. */
    private static final int OBJECT = 0;
    private static final int LOST = -1;
    /** Small blocks need no large contiguous space in the heap. */
    private static final int BLOCK = 256;

    private final List<byte[]> blocks = new ArrayList<>();
    private final List<Sample> objects = new ArrayList<>();
    private int bytes;
    private int size;
    private long lastTime;
    private long lastStep;

    @Override
    public boolean add(Sample sample) {
        long micros = Math.round(sample.millis() * 1000);
        if (micros > 0 && sample.equals(Sample.ping(sample.seconds(), micros / 1000.0))) {
            // Pings are evenly spaced, so the step between their times changes little.
            long step = Double.doubleToLongBits(sample.seconds()) - lastTime;
            write(micros);
            write(step - lastStep);
            lastTime += step;
            lastStep = step;
        } else if (sample.equals(LOST_PING)) {
            write(LOST);
        } else {
            write(OBJECT);
            objects.add(sample);
        }
        size++;
        return true;
    }

    /** Writes a zigzag varint. */
    private void write(long value) {
        long rest = value << 1 ^ value >> 63;
        do {
            if (bytes % BLOCK == 0) {
                blocks.add(new byte[BLOCK]);
            }
            blocks.get(bytes / BLOCK)[bytes++ % BLOCK] = (byte) (rest >>> 7 == 0 ? rest : rest | 0x80);
            rest >>>= 7;
        } while (rest != 0);
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public Iterator<Sample> iterator() {
        return new Cursor();
    }

    private final class Cursor implements Iterator<Sample> {
        private int position;
        private int object;
        private long time;
        private long step;

        @Override
        public boolean hasNext() {
            return position < bytes;
        }

        @Override
        public Sample next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            long code = read();
            if (code <= OBJECT) {
                return code == LOST ? LOST_PING : objects.get(object++);
            }
            step += read();
            time += step;
            return Sample.ping(Double.longBitsToDouble(time), code / 1000.0);
        }

        private long read() {
            long value = 0;
            byte part = -1;
            for (int shift = 0; part < 0; shift += 7) {
                part = blocks.get(position / BLOCK)[position++ % BLOCK];
                value |= (part & 0x7FL) << shift;
            }
            return value >>> 1 ^ -(value & 1);
        }
    }
}
