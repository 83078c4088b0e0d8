package io.ottla.streams.runtime;

import io.ottla.streams.store.DamagedStoreException;
import io.ottla.streams.task.Causes;
import java.util.Arrays;
import java.util.Optional;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.common.errors.InvalidPidMappingException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.InvalidTxnStateException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.errors.TaskMigratedException;
import org.apache.kafka.streams.processor.TaskId;

/** Classifies the failures that a thread recovers from. */
public final class Failures {
    private Failures() {}

    /** Whether another member or producer has taken over from this one. */
    public static boolean fenced(Throwable error) {
        return causedBy(
                error,
                TaskMigratedException.class,
                ProducerFencedException.class,
                InvalidProducerEpochException.class,
                InvalidPidMappingException.class,
                InvalidTxnStateException.class,
                OutOfOrderSequenceException.class,
                CommitFailedException.class);
    }

    /** The task whose store files cannot be read, if that is the cause. */
    public static Optional<TaskId> damagedTask(Throwable error) {
        return Causes.of(error)
                .filter(DamagedStoreException.class::isInstance)
                .findFirst()
                .flatMap(cause -> ((StreamsException) cause).taskId());
    }

    /** Whether the error or one of its causes has one of the types. */
    public static boolean causedBy(Throwable error, Class<?>... types) {
        return Causes.of(error).anyMatch(cause -> Arrays.stream(types).anyMatch(type -> type.isInstance(cause)));
    }
}
