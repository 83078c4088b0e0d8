package io.ottla.tier.copy;

import io.ottla.storage.segment.BatchRange;
import io.ottla.tier.format.BackupKey;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The entries that a leader's failed rounds have begun, so that its next round need not send their pieces again. An entry keeps its keys
 * only if its summary is the same, which has the checksums of all its bytes (safety rule T3). It keeps them only within one version,
 * because a sweep may delete what the committed version does not name (T4). Any thread.
 */
public final class KeptUploads {
    /** Twice the segments of a round. */
    private static final int MAX_ENTRIES = 128;

    /** By the digest of the summary. */
    private final Map<String, String> stems = new HashMap<>();

    /** Keyed by the digest of the unencrypted chunks. */
    private final Map<String, String> salts = new HashMap<>();

    private final Set<String> finished = new HashSet<>();
    private long version;

    /** How many entries have been begun. */
    public synchronized int entries() {
        return stems.size();
    }

    /** Forgets all, because a round has offered its manifest to the controller. */
    public synchronized void clear() {
        stems.clear();
        salts.clear();
        finished.clear();
    }

    /** A round begins that writes this version. */
    synchronized void begin(long next) {
        if (next != version || Math.max(stems.size(), salts.size()) >= MAX_ENTRIES) {
            clear();
        }
        version = next;
    }

    /** The stem of the entry with this summary: the one that it had before, or a new one. */
    String stemOf(byte[] summary, Supplier<String> drawn) {
        String digest = digest(summary);
        synchronized (this) {
            return stems.computeIfAbsent(digest, _ -> drawn.get());
        }
    }

    /** The salt for these chunks of a log that was truncated so often. Only the same bytes get the same salt again. */
    String saltOf(long truncations, List<BatchRange> chunks) {
        String digest = digest((truncations + " " + chunks).getBytes(StandardCharsets.UTF_8));
        synchronized (this) {
            return salts.computeIfAbsent(digest, _ -> BackupKey.drawSalt());
        }
    }

    synchronized void finished(String key) {
        finished.add(key);
    }

    synchronized boolean isFinished(String key) {
        return finished.contains(key);
    }

    private static String digest(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException none) {
            throw new IllegalStateException("every JVM has SHA-256", none);
        }
    }
}
