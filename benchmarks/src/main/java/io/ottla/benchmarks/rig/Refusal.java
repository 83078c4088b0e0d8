package io.ottla.benchmarks.rig;

/** Ends the run with its message alone, which names the cause and the way out. */
public final class Refusal extends RuntimeException {
    public Refusal(String message) {
        super(message);
    }
}
