package io.ottla.coordinators.runtime.state;

import org.apache.kafka.common.protocol.Errors;

/** A command for an entity. Each gets exactly one reply. */
public interface CoordinatorCommand {
    /** The entity it is for. */
    String entityId();

    /** Answers with an error, and nothing is done. */
    void refuse(Errors error);

    /** Whether somebody waits for the answer, and is to be told when the command cannot be decided for too long. */
    default boolean isAwaited() {
        return true;
    }

    /**
     * How the command gets along with writes that are on their way to the log. One after another is always correct; what
     * may overlap is faster.
     */
    default CommandOrdering pace() {
        return CommandOrdering.ALONE_IF_IT_WRITES;
    }

    /** Whether it seldom writes, so that an idle entity is asked before it gets an actor. Deciding it must have no effect but the outcome. */
    default boolean mostlyReads() {
        return false;
    }
}
