package io.ottla.actors.journal.state;

/** A writer has other entries than those that a voter knows as committed. The other voters have gone back in time without it. */
public final class ContradictedJournalException extends IllegalStateException {

    private static final long serialVersionUID = 1L;

    ContradictedJournalException(String message) {
        super(message);
    }
}
