package io.ottla.actors.journal.state;

/**
 * A request to send.
 *
 * @param to the voter or learner, where the sender last knew it
 * @param idle whether it only shows that the writer lives; nothing waits for its answer
 */
public record Outbound(VoterAt to, VoterRequest request, boolean idle) {
    /** A request whose answer is awaited. */
    public Outbound(VoterAt to, VoterRequest request) {
        this(to, request, false);
    }
}
