package io.ottla.storage.simulated;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/** The bytes of one file: as they are read now, and as they were last forced. */
final class MemoryFile {
    private byte[] bytes = {};
    private int size;
    private long modifiedMs;
    private byte[] forced = {};
    private int forcedSize;

    /** The bytes below this position are as they were forced. */
    private int changedFrom;

    private int unreadableFrom;
    private int unreadableTo;

    synchronized void setUnreadable(int from, int to) {
        unreadableFrom = from;
        unreadableTo = to;
    }

    synchronized boolean isReadable(long position, int length) {
        return position >= unreadableTo || position + length <= unreadableFrom;
    }

    synchronized long modifiedMs() {
        return modifiedMs;
    }

    synchronized void modifiedAt(long nowMs) {
        modifiedMs = nowMs;
    }

    synchronized int size() {
        return size;
    }

    synchronized byte[] content() {
        return Arrays.copyOf(bytes, size);
    }

    synchronized void setContent(byte[] content) {
        bytes = content.clone();
        size = content.length;
        changedFrom = 0;
    }

    synchronized int read(ByteBuffer into, long position) {
        if (position >= size) {
            return into.hasRemaining() ? -1 : 0;
        }
        int length = Math.min(into.remaining(), size - (int) position);
        into.put(bytes, (int) position, length);
        return length;
    }

    synchronized void write(ByteBuffer from, long position, int length) {
        int end = Math.toIntExact(position + length);
        if (end > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(end, 2 * bytes.length));
        }
        if (position > size) {
            Arrays.fill(bytes, size, (int) position, (byte) 0);
        }
        from.get(bytes, (int) position, length);
        changedFrom = Math.min(changedFrom, (int) position);
        size = Math.max(size, end);
    }

    synchronized void truncate(long length) {
        size = (int) Math.min(size, length);
        changedFrom = Math.min(changedFrom, size);
    }

    synchronized void force() {
        if (forced.length < size) {
            forced = Arrays.copyOf(forced, bytes.length);
        }
        System.arraycopy(bytes, changedFrom, forced, changedFrom, size - changedFrom);
        forcedSize = size;
        changedFrom = size;
    }

    /** As in Linux, the bytes stay readable and count as written. A later force stores zeros for those that are not written again. */
    synchronized void forceFailed() {
        if (changedFrom >= forcedSize) {
            forced = Arrays.copyOf(Arrays.copyOf(forced, forcedSize), bytes.length);
            changedFrom = size;
        }
    }

    synchronized void revertToForced() {
        setContent(Arrays.copyOf(forced, forcedSize));
    }

    /** A file system may have written any of the unforced bytes, in any order, and may have made the file longer without writing them. */
    synchronized void revertTorn(RandomGenerator random) {
        int common = Math.min(size, forcedSize);
        int same = Arrays.mismatch(bytes, 0, common, forced, 0, common);
        boolean onlyGrew = same < 0 && size > forcedSize;
        if (onlyGrew) {
            size = random.nextInt(forcedSize, size + 1);
            if (random.nextBoolean()) {
                int from = random.nextInt(forcedSize, size + 1);
                Arrays.fill(bytes, from, random.nextBoolean() ? size : random.nextInt(from, size + 1), (byte) 0);
            }
        } else {
            revertToForced();
        }
        force();
    }
}
