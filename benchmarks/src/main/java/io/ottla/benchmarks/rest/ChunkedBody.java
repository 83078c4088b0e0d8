package io.ottla.benchmarks.rest;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;

/** Decodes a chunked response body. A chunk may end in the middle of a line. */
final class ChunkedBody extends InputStream {
    private final InputStream in;
    private int remaining;
    private boolean ended;

    ChunkedBody(InputStream in) {
        this.in = in;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (remaining == 0 && !ended) {
            remaining = chunkSize();
            ended = remaining == 0;
        }
        int count = ended ? -1 : in.read(into, offset, Math.min(length, remaining));
        remaining -= Math.max(0, count);
        return count;
    }

    private int chunkSize() throws IOException {
        StringBuilder digits = new StringBuilder();
        for (int next = in.read(); next != '\n' || digits.isEmpty(); next = in.read()) {
            if (next < 0) {
                throw new EOFException("the connection ended before the last chunk");
            }
            if (!Character.isWhitespace(next)) {
                digits.append((char) next);
            }
        }
        return Integer.parseInt(digits.toString(), 16);
    }
}
