package io.ottla.connect.state;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The status of a unit.
 *
 * @param progress fields that Kafka Connect does not have, such as {@code lag}; its workers ignore them
 */
public record Status(State state, @Nullable String trace, String version, Map<String, String> progress) {
    /** The states of Kafka Connect. */
    public enum State {
        UNASSIGNED,
        RUNNING,
        PAUSED,
        STOPPED,
        FAILED,
        RESTARTING
    }

    /** The status of a unit whose plugin is not loaded. */
    public static Status of(State state, @Nullable String trace) {
        return new Status(state, trace, "undefined", Map.of());
    }

    /** The status as the REST API shows it. */
    public ObjectNode json(String worker) {
        ObjectNode json = ConnectJson.object()
                .put("state", state.name())
                .put("worker_id", worker)
                .put("version", version);
        return trace == null ? json : json.put("trace", trace);
    }
}
