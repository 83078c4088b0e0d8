package io.ottla.records.codec;

import io.ottla.schemas.UnfitData;

/** Data would expand beyond its {@link DecodeLimit}. It may well fit its schema. */
public final class TooLargeData extends UnfitData {
    private static final long serialVersionUID = 1L;

    TooLargeData(long limitBytes) {
        super(describe("The data", limitBytes));
    }

    /** Names the limit, and how to raise it. */
    public static String describe(String subject, long limitBytes) {
        return subject + " expands to more than the limit of " + (limitBytes >> 10)
                + " KiB; raise the heap (OTTLA_HEAP_OPTS)";
    }
}
