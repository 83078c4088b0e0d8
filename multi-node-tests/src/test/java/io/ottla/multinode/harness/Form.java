package io.ottla.multinode.harness;

/** CI runs the short form of each long test; {@code make long} runs the long form. */
public final class Form {
    private Form() {}

    /** Chooses a test's size or steps. */
    public static <T> T of(T shortForm, T longForm) {
        return Boolean.getBoolean("ottla.long") ? longForm : shortForm;
    }
}
