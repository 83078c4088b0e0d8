package io.ottla.connect.state;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.parts.stall.Stall;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The status of a unit.
 *
 * @param progress fields that Kafka Connect does not have, such as {@code lag}; its workers ignore them
 */
public record Status(State state, @Nullable String trace, String version, Map<String, String> progress) {
    /** The fields of the progress that hold its {@link #stall}. */
    public static final Set<String> STALL_FIELDS = Set.of("stalled_since_ms", "stalled_reason");

    private static final String CALL = "plugin_call";
    private static final String CALL_MS = "plugin_call_ms";
    private static final String RECORD_AGE_MS = "last_record_age_ms";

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

    /** A copy of this status that reports a stall. */
    public Status with(Stall stall) {
        return edited(fields -> {
            fields.put("stalled_since_ms", Long.toString(stall.sinceMs()));
            fields.put("stalled_reason", stall.reason());
        });
    }

    /** The stall, if the unit is stalled. */
    public Optional<Stall> stall() {
        return number("stalled_since_ms")
                .map(since -> new Stall(since, String.valueOf(progress.get("stalled_reason"))));
    }

    /** The last error in one line; empty if there was none. */
    public String error() {
        return progress.getOrDefault(
                "last_error", Objects.toString(trace, "").lines().findFirst().orElse(""));
    }

    long restarts() {
        return number("restarts").orElse(0L);
    }

    /** Whether the task has handled any record on its node. */
    boolean hasRecords() {
        return number("records").orElse(0L) > 0;
    }

    Status withoutLag() {
        return edited(fields -> fields.remove("lag"));
    }

    /** The status for the topic. An idle task calls its plugin too, and may wait long in poll, so such calls are left out. */
    Status lasting() {
        boolean blocked = number(CALL_MS).orElse(0L) >= Activity.LONG_CALL_MS
                && (!"poll".equals(progress.get(CALL)) || stall().isPresent());
        return blocked
                ? this
                : edited(fields -> {
                    fields.remove(CALL);
                    fields.replace(CALL_MS, "0");
                });
    }

    /** The status without the fields that change only because time passes. */
    Status timeless() {
        return edited(fields -> fields.keySet().removeAll(Set.of(CALL_MS, RECORD_AGE_MS, "plugin_total_ms")));
    }

    /** The status after this much time without a change. */
    Status agedBy(long millis) {
        return edited(fields -> {
            number(RECORD_AGE_MS).ifPresent(age -> fields.put(RECORD_AGE_MS, Long.toString(age + millis)));
            number(CALL_MS)
                    .filter(_ -> fields.containsKey(CALL))
                    .ifPresent(age -> fields.put(CALL_MS, Long.toString(age + millis)));
        });
    }

    private Optional<Long> number(String field) {
        return Optional.ofNullable(progress.get(field))
                .filter(text -> text.matches("[0-9]{1,18}"))
                .map(Long::parseLong);
    }

    private Status edited(Consumer<Map<String, String>> edit) {
        Map<String, String> fields = new TreeMap<>(progress);
        edit.accept(fields);
        return new Status(state, trace, version, fields);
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
