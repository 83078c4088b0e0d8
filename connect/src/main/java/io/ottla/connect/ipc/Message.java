package io.ottla.connect.ipc;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.connect.state.Activity;
import io.ottla.connect.state.Assignment;
import io.ottla.connect.state.FailedRuns;
import io.ottla.connect.state.Status;
import io.ottla.connect.state.Unit;
import io.ottla.parts.worker.PipeMessage;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A message between a node and its Connect worker. */
public sealed interface Message extends PipeMessage {
    /** The first message to a worker. A first back-off of 0 ms turns restarts off. */
    record Start(Map<String, String> properties, long backoffMs, long maxBackoffMs, long stopTimeoutMs)
            implements Message {}

    /** Everything that the worker is to run, its log levels, and the plugin folders that each connector keeps. */
    record Assign(List<Assignment> assignments, Map<String, String> logLevels, Map<String, List<String>> pluginFolders)
            implements Message {}

    /** Tasks may write for this long. The lost units may already run elsewhere, and end without a flush. */
    record Lease(long durationMs, List<Unit> lost) implements Message {
        /** A worker with units exits when it has had no message for so long. A node that works sends one every second. */
        public static final int SILENCE_SECONDS = 30;

        /** The exit code of that worker. */
        public static final int SILENCE_EXIT_CODE = 5;
    }

    /** These units were running when the previous process exited. */
    record Crashed(List<Unit> units, List<Runs> runs) implements Message {}

    /**
     * The failed runs of a task with this version and epoch. The node keeps them for the next process.
     *
     * @param writing what the present run is writing; null until it has written a record
     */
    record Runs(Unit unit, long version, long epoch, FailedRuns failed, FailedRuns.@Nullable Writing writing)
            implements Message {
        /** Whether nobody has edited, moved or restarted the task since. */
        public boolean belongTo(Assignment assignment) {
            return unit.equals(assignment.unit()) && version == assignment.version() && epoch == assignment.epoch();
        }
    }

    /** A unit has started, or has failed before that. */
    record Startup(Unit unit, boolean succeeded) implements Message {}

    /** A request to run plugin code. The argument depends on the operation. */
    record Invoke(long id, Operation operation, String name, Map<String, String> config, JsonNode argument)
            implements Message {}

    /** A task asks whether it is still the owner. */
    record Confirm(long id, Assignment assignment) implements Message {}

    /** A unit's status, its metrics by group and name, and its activity unless its process is down. */
    record Report(
            Unit unit,
            Status status,
            Map<String, Map<String, Double>> metrics,
            @Nullable Activity activity) implements Message {}

    /** A unit has stopped, or was abandoned and can overwrite nothing. */
    record Released(Unit unit) implements Message {
        /** A worker exits if the thread of a sink task has not ended so long after it was abandoned. */
        public static final int SINK_WAIT_SECONDS = 60;

        /** The exit code of that worker. */
        public static final int BLOCKED_EXIT_CODE = 6;
    }

    /** A connector has generated its tasks. */
    record TaskConfigs(String connector, long version, List<Map<String, String>> configs) implements Message {}

    /** A task has used a topic. */
    record TopicUsed(Unit unit, String topic) implements Message {}

    /** A connector and its tasks must restart to read their secrets again. */
    record SecretsExpired(String connector) implements Message {}

    /** A connector was restarted by request. Its tasks compare their secrets with the current ones. */
    record CheckSecrets(String connector) implements Message {}

    /** A task runs with secrets that have changed since. */
    record SecretsChanged(Unit unit) implements Message {}

    /** The worker ran out of memory, and exits next. It names the connector to blame, if it knows one. */
    record OutOfMemory(@Nullable String connector) implements Message {
        /** The exit code of a worker that ran out of memory. */
        public static final int EXIT_CODE = 3;

        /** The exit code of a worker that could not create a thread. */
        public static final int THREADS_EXIT_CODE = 4;
    }

    /** What an {@link Invoke} asks for. */
    enum Operation {
        VALIDATE,
        DESCRIBE,
        FENCE,
        RESOLVE,
        READ_OFFSETS,
        ALTER_OFFSETS,
        RESET_OFFSETS
    }
}
