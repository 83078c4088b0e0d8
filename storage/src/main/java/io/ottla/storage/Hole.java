package io.ottla.storage;

/**
 * Offsets that a log has held and whose segment file is missing or too short (safety rule R11).
 *
 * @param from the first missing offset
 * @param to the offset at which the log goes on
 * @param undecidedFrom where the first transaction begins whose marker may have been in the hole; {@code from} if none was open
 */
public record Hole(long from, long to, long undecidedFrom) {
    /** What is wrong, for people. */
    public String describe() {
        return "the records at offsets " + from + " to " + (to - 1)
                + " are gone: a segment file is missing or too short";
    }
}
