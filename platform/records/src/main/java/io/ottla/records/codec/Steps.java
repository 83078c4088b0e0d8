package io.ottla.records.codec;

/** Ends the check of one value whose schema asks for too much work (safety rule X1). One thread. */
final class Steps {
    /** Less than a second's work. */
    private static final long FOR_ANY_VALUE = 50_000_000;

    private static final long FOR_EACH_BYTE = 200;
    private static final long BRIEF_FOR_ANY_VALUE = 500_000;
    private static final long BRIEF_FOR_EACH_BYTE = 25;

    private final long most;
    private final String remedy;
    private long taken;

    /** The steps for a value of so many bytes. */
    Steps(int bytes) {
        this(bytes, false);
    }

    /** The same, or few of them. */
    Steps(int bytes, boolean brief) {
        this(bytes, brief, "simplify the schema's patterns, or its nested allOf, anyOf and oneOf");
    }

    /** The same with another end of the refusal. */
    Steps(int bytes, boolean brief, String remedy) {
        this.remedy = remedy;
        most = brief ? BRIEF_FOR_ANY_VALUE + BRIEF_FOR_EACH_BYTE * bytes : FOR_ANY_VALUE + FOR_EACH_BYTE * bytes;
    }

    /** Counts work, of which a step is about the reading of one character. Throws {@link UnfitData} beyond the limit. */
    void take(int steps) {
        taken += steps;
        if (taken > most) {
            throw new UnfitData("the check takes more than " + most + " steps; " + remedy);
        }
    }
}
