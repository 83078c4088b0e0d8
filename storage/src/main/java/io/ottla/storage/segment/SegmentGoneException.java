package io.ottla.storage.segment;

/** A view refers to a segment that was deleted since. It is always turned into a return value before it leaves this package. */
public final class SegmentGoneException extends RuntimeException {
    public SegmentGoneException(long baseOffset) {
        super("segment " + baseOffset + " has been deleted", null, false, false);
    }
}
