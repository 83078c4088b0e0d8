package io.ottla.web;

import io.ottla.limits.heap.HeapShare;
import java.util.BitSet;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Estimates the objects that Akka's parser makes of one connection's heads. Each item of a list and each segment of a path
 * becomes several, and the parser remembers every header name that is new to it until the connection ends.
 */
final class HeadWeight {
    static final int ITEM_BYTES = 256;

    /** One head may take a quarter of what all connections may. */
    static final long MAX_ITEMS = HeapShare.HTTP_CONNECTIONS.bytes() / 4 / ITEM_BYTES;

    private static final int NAME_BYTES = 384;
    private static final int MAX_CACHED_NAMES = 256;
    private static final int NAME_HASH_BITS = 10;
    private static final String POSITION = "last-event-id";

    private enum Place {
        PATH,
        NAME,
        VALUE,
        /** The query and a stream's position, which stay one string. */
        TEXT
    }

    /** Random, so that a caller cannot choose names with one hash. */
    private final long multiplier = ThreadLocalRandom.current().nextLong() | 1;

    private final BitSet names = new BitSet();
    private Place place = Place.PATH;
    private long nameHash;
    private int nameLength;
    private boolean namesPosition;
    private boolean afterSeparator;
    private int items;
    private int mostItems;

    /** Takes the next byte of a head. Returns false if the head has too many items. */
    boolean read(byte next) {
        if (next == '\n') {
            place = Place.NAME;
            nameHash = 0;
            nameLength = 0;
            namesPosition = true;
        } else if (place == Place.NAME) {
            readName(next);
        } else if (place == Place.PATH) {
            items += next == '/' ? 1 : 0;
            place = next == '?' ? Place.TEXT : place;
        } else if (place == Place.VALUE) {
            boolean separates = next == ',' || next == ';' || next == ' ' || next == '\t' || next == '(';
            items += separates && !afterSeparator ? 1 : 0;
            afterSeparator = separates;
        }
        return items <= MAX_ITEMS;
    }

    private void readName(byte next) {
        if (next == ':') {
            names.set((int) (nameHash >>> (Long.SIZE - NAME_HASH_BITS)));
            place = namesPosition && nameLength == POSITION.length() ? Place.TEXT : Place.VALUE;
        } else if (next == ' ' || next == '\t') {
            // The line continues the value of the one before.
            items++;
            place = Place.VALUE;
        } else {
            nameHash = (Long.rotateLeft(nameHash, 29) + next) * multiplier;
            namesPosition &= nameLength < POSITION.length()
                    && POSITION.charAt(nameLength) == Character.toLowerCase((char) (next & 0xff));
            nameLength++;
        }
    }

    void endHead() {
        mostItems = Math.max(mostItems, items);
        items = 0;
        place = Place.PATH;
    }

    /** The heap for the heaviest head so far, and for all names. */
    long bytes() {
        return (long) mostItems * ITEM_BYTES + (long) Math.min(MAX_CACHED_NAMES, names.cardinality()) * NAME_BYTES;
    }
}
