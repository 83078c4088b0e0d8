package io.ottla.storage.batch;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * A bounded stand-in for a key of any length: its first bytes, and a SHA-256 digest of any that follow. A stand-in with a digest is longer
 * than any without, so a long key never collides with a short one. One thread; reused.
 */
final class ShortKey implements RecordWindow.Sink {
    static final int PLAIN_BYTES = 4_096;

    private final MessageDigest rest = sha256();
    private final ByteBuffer bytes = ByteBuffer.allocate(PLAIN_BYTES + rest.getDigestLength());
    private boolean isLong;

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    void clear() {
        bytes.clear();
        rest.reset();
        isLong = false;
    }

    @Override
    public void write(byte[] piece, int from, int length) {
        int plain = Math.min(length, PLAIN_BYTES - bytes.position());
        bytes.put(piece, from, plain);
        rest.update(piece, from + plain, length - plain);
        isLong |= plain < length;
    }

    /** Finishes the digest, and returns the stand-in. */
    ByteBuffer bytes() {
        if (isLong) {
            bytes.put(rest.digest());
            isLong = false;
        }
        return bytes.slice(0, bytes.position());
    }
}
