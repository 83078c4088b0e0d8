package io.ottla.coordinators.runtime.state;

import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;

/**
 * One thing that a coordinator looks after: a group, a transactional id. Decides commands, and changes what is durable only by {@link
 * #replay replaying} records; the same records in the same order give the same entity to the next coordinator.
 */
public interface Entity {
    /** About what an entity takes on the heap with its actor, beside its name and its content. */
    int BASE_BYTES = 2_000;

    /** Its name, by which its partition is found. */
    String id();

    /** Decides a command of its kind. */
    Outcome decide(CoordinatorCommand command, Moment now);

    /** A command has come that cannot be decided yet: who sends it is alive. */
    default void heardOf(CoordinatorCommand command, Moment now) {}

    /** Decides what the passing of time brings. */
    Outcome onTime(Moment now);

    /** When {@link #onTime} has something to do at the earliest, steady clock; {@link Long#MAX_VALUE} for never. */
    long nextDeadlineMs();

    /** Everything in the log has been replayed, and the entity goes live. */
    void start(Moment now);

    /** Changes state as a committed record of its kind says. */
    void replay(CoordinatorRecord record);

    /** The records of an outcome were not committed and never will be. */
    Outcome onRefused(Outcome outcome, Moment now);

    /** Answers to everybody who waits in it, for when this coordinator gives up. */
    List<Answer<?>> abandon(Errors error);

    /** Whether nothing is left of it, so that it may be forgotten. */
    boolean isVacant();

    /** Its small form, if it waits for nothing. The form is void once the entity decides or replays anything. */
    default Optional<IdleEntity> idle() {
        return Optional.empty();
    }

    /** About what it takes on the heap. */
    default long heapBytes() {
        return isVacant() ? 0 : BASE_BYTES + 2L * id().length();
    }

    /** About how much a command may add to {@link #heapBytes}. */
    default long growth(CoordinatorCommand command) {
        return 0;
    }

    /** About how much the records of a decision add to it, beyond what its command told. */
    default long growth(List<CoordinatorRecord> records) {
        return 0;
    }

    /** As it appears in lists. */
    EntityListing listing();
}
