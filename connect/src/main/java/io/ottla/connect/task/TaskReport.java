package io.ottla.connect.task;

import io.ottla.connect.state.Activity;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a task.
 *
 * @param pluginCall the plugin method that is running, if any
 * @param pluginCallMs how long that call has taken so far
 * @param lastRecordAgeMs the time since a record was last delivered; -1 before the first
 * @param lag the records that a sink has yet to deliver; -1 if unknown
 * @param uncommitted the records that a sink has accepted and its group has not committed; -1 if unknown
 * @param lastError the last error that was tolerated or retried
 * @param metrics values by Kafka Connect's group and metric name
 */
public record TaskReport(
        @Nullable String pluginCall,
        long pluginCallMs,
        long pluginTotalMs,
        long lastRecordAgeMs,
        long lag,
        long uncommitted,
        long records,
        @Nullable String lastError,
        Activity activity,
        Map<String, Map<String, Double>> metrics) {}
