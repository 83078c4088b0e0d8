package io.ottla.schemas;

/** Ends the check of one value whose schema asks for too much work (safety rule X1). One thread. */
public final class Steps {
    /** Less than a second's work. */
    private static final long FOR_ANY_VALUE = 50_000_000;

    private static final long FOR_EACH_BYTE = 200;
    private static final long BRIEF_FOR_ANY_VALUE = 500_000;
    private static final long BRIEF_FOR_EACH_BYTE = 25;

    private static final long USUAL_MATCH_BYTES = 256 << 20;

    private final long most;
    private final String remedy;
    private long taken;
    private long matchBytes = USUAL_MATCH_BYTES;

    /** The steps for a value of so many bytes. */
    public Steps(int bytes) {
        this(bytes, false);
    }

    /** With {@code brief}, the steps of a first try, which others wait for. */
    public Steps(int bytes, boolean brief) {
        this(bytes, brief, "simplify the schema's patterns, or its nested allOf, anyOf and oneOf");
    }

    /** {@code remedy} ends the refusal. */
    public Steps(int bytes, boolean brief, String remedy) {
        this.remedy = remedy;
        most = brief ? BRIEF_FOR_ANY_VALUE + BRIEF_FOR_EACH_BYTE * bytes : FOR_ANY_VALUE + FOR_EACH_BYTE * bytes;
    }

    /** Sets the memory that one match of a pattern may take, and returns these steps. */
    public Steps withMatchBytes(long bytes) {
        matchBytes = bytes;
        return this;
    }

    /** The memory that one match of a pattern may take. */
    public long matchBytes() {
        return matchBytes;
    }

    /** Counts work, of which a step is about the reading of one character. Throws {@link UnfitData} beyond the limit. */
    public void take(long steps) {
        taken += steps;
        if (taken > most) {
            throw new UnfitData("the check takes more than " + most + " steps; " + remedy);
        }
    }
}
