package io.ottla.connect.task;

import java.util.Map;

/** A task with its configurations as they are stored, secrets unresolved. */
public record TaskSpec(
        String connector, int task, Map<String, String> connectorConfig, Map<String, String> taskConfig) {
    /** The task's name in client ids and logs. */
    @Override
    public String toString() {
        return connector + "-" + task;
    }
}
