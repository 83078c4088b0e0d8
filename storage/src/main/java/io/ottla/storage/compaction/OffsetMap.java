package io.ottla.storage.compaction;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/**
 * Maps each key to the first offset from which its records are kept. Those are the newest {@code versions} records, but none before the
 * newest tombstone: a deleted key must not return when its tombstone is removed. A fixed-size table with open addressing. One thread.
 *
 * <pre>
 *  one version:   | hash (16) | newest + 1 |
 *  n versions:    | hash (16) | newest + 1 | second newest + 1 | ... | newest tombstone + 1 |
 * </pre>
 *
 * A zero where the newest offset stands marks a free slot.
 */
public final class OffsetMap {
    /** The result of {@link #firstKept} for a key that is not in the map. */
    public static final long UNKNOWN = -1;

    /** From so many versions on, a key keeps all its records since its last tombstone. The map then holds only tombstones. */
    public static final int ALL_VERSIONS = 100_000;

    private static final int HASH_LONGS = 2;

    private final KeyHash hash;
    private final int versions;
    private final boolean onlyTombstones;
    private final int slotLongs;
    private final int slots;
    private final int maxKeys;
    private final long[] table;
    private int keys;
    private long latestOffset = -1;
    private long lastLow;

    private OffsetMap(RandomGenerator secrets, int versions, int slots, int maxKeys) {
        this.hash = new KeyHash(secrets);
        this.onlyTombstones = versions >= ALL_VERSIONS;
        this.versions = onlyTombstones ? 1 : versions;
        this.slotLongs = slotLongs(versions);
        this.slots = slots;
        this.maxKeys = maxKeys;
        this.table = new long[slots * slotLongs];
    }

    /**
     * An empty map.
     *
     * @param maxBytes most memory it may take
     * @param loadFactor share of its slots that may be taken, above 0 and at most 1; one slot always stays free
     * @param versions how many records of each key are kept, at least 1
     * @param expectedKeys an upper bound on the number of keys, so that a small log gets a small map
     * @param secrets the source of the hash's secret
     */
    public static OffsetMap create(
            long maxBytes, double loadFactor, int versions, long expectedKeys, RandomGenerator secrets) {
        long slotBytes = (long) slotLongs(versions) * Long.BYTES;
        long affordable = Math.min(maxBytes / slotBytes, (Integer.MAX_VALUE - 8) / slotLongs(versions));
        long useful = (long) Math.min(Integer.MAX_VALUE, (expectedKeys + 1) / loadFactor + 2);
        int slots = (int) Math.min(affordable, useful);
        int maxKeys = Math.min(slots - 1, (int) (slots * loadFactor));
        if (maxKeys < 1) {
            throw new IllegalArgumentException(
                    "a key map of " + maxBytes + " bytes holds no key of " + slotBytes + " bytes");
        }
        return new OffsetMap(secrets, versions, slots, maxKeys);
    }

    /** Adds a record of this key. Returns false, and adds nothing, if the key is new and the map is full. */
    public boolean put(ByteBuffer key, long offset, boolean tombstone) {
        if (onlyTombstones && !tombstone) {
            lookedAtUpTo(offset);
            return true;
        }
        int slot = find(key);
        if (table[slot + HASH_LONGS] == 0) {
            if (keys == maxKeys) {
                return false;
            }
            keys++;
            table[slot] = hash.high();
            table[slot + 1] = lastLow;
        }
        note(slot, offset, tombstone);
        latestOffset = Math.max(latestOffset, offset);
        return true;
    }

    /** Adds a record only if its key is already in the map. */
    public void putIfKnown(ByteBuffer key, long offset, boolean tombstone) {
        int slot = find(key);
        if (table[slot + HASH_LONGS] != 0 && (tombstone || !onlyTombstones)) {
            note(slot, offset, tombstone);
        }
    }

    /** The first offset from which on this key's records are kept; {@link #UNKNOWN} when all of them are. */
    public long firstKept(ByteBuffer key) {
        int slot = find(key);
        int newest = slot + HASH_LONGS;
        if (table[newest] == 0) {
            return UNKNOWN;
        }
        long oldestVersion = table[newest + versions - 1] - 1;
        return versions == 1 ? oldestVersion : Math.max(oldestVersion, table[newest + versions] - 1);
    }

    /** Records that all offsets up to and including this one have been scanned. */
    public void lookedAtUpTo(long offset) {
        latestOffset = Math.max(latestOffset, offset);
    }

    /** The last scanned offset, or -1. The map knows nothing about later records. */
    public long latestOffset() {
        return latestOffset;
    }

    /** How many keys it holds. */
    public int keys() {
        return keys;
    }

    /** Most keys it can hold. */
    public int maxKeys() {
        return maxKeys;
    }

    /** The start of the slot that holds the key, or of the free one where it belongs. */
    private int find(ByteBuffer key) {
        long low = hash.hash(key);
        lastLow = low;
        int slot = (int) Long.remainderUnsigned(low, slots);
        while (true) {
            int at = slot * slotLongs;
            boolean free = table[at + HASH_LONGS] == 0;
            long differingBits = (table[at] ^ hash.high()) | (table[at + 1] ^ low);
            if (free || differingBits == 0) {
                return at;
            }
            slot = slot + 1 == slots ? 0 : slot + 1;
        }
    }

    private void note(int slot, long offset, boolean tombstone) {
        int newest = slot + HASH_LONGS;
        long value = offset + 1;
        if (versions == 1) {
            table[newest] = Math.max(table[newest], value);
            return;
        }
        int barrier = newest + versions;
        if (value < table[barrier]) {
            return;
        }
        insert(newest, barrier, value);
        if (tombstone) {
            table[barrier] = value;
            forgetBelow(newest, barrier, value);
        }
    }

    /** Inserts an offset into a key's versions, which stay distinct and in descending order. */
    private void insert(int from, int to, long value) {
        int at = from;
        while (at < to && table[at] > value) {
            at++;
        }
        if (at < to && table[at] != value) {
            System.arraycopy(table, at, table, at + 1, to - at - 1);
            table[at] = value;
        }
    }

    private void forgetBelow(int from, int to, long value) {
        int at = from;
        while (at < to && table[at] >= value) {
            at++;
        }
        Arrays.fill(table, at, to, 0);
    }

    private static int slotLongs(int versions) {
        return HASH_LONGS + (versions == 1 || versions >= ALL_VERSIONS ? 1 : versions + 1);
    }
}
