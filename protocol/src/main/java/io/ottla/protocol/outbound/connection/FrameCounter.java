package io.ottla.protocol.outbound.connection;

import akka.util.ByteString;

/** Counts the length-prefixed frames in a stream of bytes without copying them. */
final class FrameCounter {
    private long frames;
    private int lengthBytes;
    private long remaining;

    void count(ByteString bytes) {
        int position = 0;
        while (position < bytes.length()) {
            if (lengthBytes < Integer.BYTES) {
                remaining = (remaining << Byte.SIZE) | Byte.toUnsignedLong(bytes.apply(position));
                position++;
                lengthBytes++;
            } else {
                int skipped = (int) Math.min(remaining, bytes.length() - position);
                position += skipped;
                remaining -= skipped;
            }
            if (lengthBytes == Integer.BYTES && remaining == 0) {
                lengthBytes = 0;
                frames++;
            }
        }
    }

    void countWhole() {
        frames++;
    }

    long completeFrames() {
        return frames;
    }

    boolean isBetweenFrames() {
        return lengthBytes == 0;
    }
}
