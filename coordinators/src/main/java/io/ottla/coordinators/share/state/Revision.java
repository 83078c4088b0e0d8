package io.ottla.coordinators.share.state;

/**
 * Orders a leader's writes. A lease can be renewed and given back, so progress alone does not tell which state is newer.
 *
 * @param writer a random number that a leader draws each time it loads the state; 0 for a state whose writes are combined by progress
 * @param sequence rises with each change of that writer
 */
public record Revision(long writer, long sequence) {
    /** Of a state in Kafka's form: a new one, one of 0.2.0, or one written through Kafka's API. */
    public static final Revision NONE = new Revision(0, 0);

    /** Whether writes replace the state in their order. */
    public boolean isOrdered() {
        return writer != 0;
    }
}
