package io.ottla.connect.definition;

import io.ottla.connect.state.StoredConnector;
import io.ottla.parts.stall.StallRule;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.storage.SimpleHeaderConverter;

/** The worker's settings that affect plugins, under Kafka Connect's names and with secrets resolved. */
public record HostSettings(Map<String, String> values) {
    /** The key under which the node passes {@code ottla.connect.stall.ms}. A connector sets its own limit under the same key. */
    public static final String STALL_MS = StoredConnector.STALL_MS;

    /** Tasks report every 2 s. */
    public static final long MIN_STALL_MS = 5_000;

    /** The name of a Connect cluster whose operator has chosen none. */
    public static final String DEFAULT_GROUP = "ottla-connect";

    /** The key under which the node passes {@code ottla.connect.restart.record.attempts}. */
    public static final String RECORD_ATTEMPTS = "ottla.restart.record.attempts";

    /** The prefix of the connection to the worker's offsets topic, if the node gives it one. */
    public static final String OFFSETS_LOGIN = "ottla.offsets.";

    /** Adds the default converters. */
    public HostSettings {
        values = new HashMap<>(values);
        values.putIfAbsent("key.converter", JsonConverter.class.getName());
        values.putIfAbsent("value.converter", JsonConverter.class.getName());
        values.putIfAbsent("header.converter", SimpleHeaderConverter.class.getName());
    }
    /** A setting, or the fallback. */
    public String text(String key, String fallback) {
        return values.getOrDefault(key, fallback).strip();
    }
    /** A numeric setting, or the fallback. */
    public long number(String key, long fallback) {
        return (Long) ConfigDef.parseType(key, text(key, Long.toString(fallback)), ConfigDef.Type.LONG);
    }
    /** The name of the Connect cluster. */
    public String groupId() {
        return text("group.id", "connect-cluster");
    }
    /** Whether sources write in transactions. */
    public boolean exactlyOnce() {
        return text("exactly.once.source.support", "disabled").equalsIgnoreCase("enabled");
    }
    /** Whether a connector requires transactions that this worker does not use. */
    public boolean lacksExactlyOnceFor(Map<String, String> connector) {
        return !exactlyOnce()
                && String.valueOf(connector.get("exactly.once.support")).strip().equalsIgnoreCase("required");
    }

    /** The time between offset commits. */
    public long commitIntervalMs() {
        return Math.max(1, number("offset.flush.interval.ms", 60_000));
    }
    /** The time without progress after which a task is stalled. */
    public long stallMs() {
        return number(STALL_MS, StallRule.DEFAULT_LIMIT_MS);
    }

    /** The longest wait for an offset commit. */
    public Duration commitTimeout() {
        return Duration.ofMillis(number("offset.flush.timeout.ms", 5_000));
    }
    /** The transactional id of a source task (KIP-618). */
    public String transactionalId(String connector, int task) {
        return groupId() + "-" + connector + "-" + task;
    }
}
