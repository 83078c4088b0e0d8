package io.ottla.records.codec;

import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.HeapShare;

/**
 * What one key or value may become when it is decoded (safety rule X1). The limit holds for its values in memory, and again for its text.
 *
 * @param bytes the limit of the smallest data. Each byte of the data adds two, so that a long string always fits
 * @param brief whether a check gets only a small part of its steps
 */
public record DecodeLimit(long bytes, boolean brief) {
    /** For a node, in which many threads decode. */
    public static final DecodeLimit OF_NODE = new DecodeLimit(HeapShare.ONE_DECODED_VALUE.bytes());

    /** For a node's first try at a check, which others wait for. */
    public static final DecodeLimit BRIEF = new DecodeLimit(OF_NODE.bytes, true);

    /** For a command, which decodes one record at a time. */
    public static final DecodeLimit OF_COMMAND = new DecodeLimit(HeapAccount.OF_PROCESS.heapBytes() / 4);

    /** No byte of JSON adds more to a tree. */
    private static final int MOST_FOR_A_BYTE = 64;

    /** A limit with all steps. */
    public DecodeLimit(long bytes) {
        this(bytes, false);
    }

    /** Starts to count one form of data that has so many bytes. */
    public DecodedSize sizeFor(long dataBytes) {
        return new DecodedSize(bytes + 2 * dataBytes);
    }

    /** Throws {@link TooLargeData} if the tree of this JSON would exceed the limit. Builds no tree. */
    public void requireTreeFits(byte[] json) {
        if (json.length > bytes / MOST_FOR_A_BYTE) {
            sizeFor(json.length).takeTreeOf(json);
        }
    }
}
