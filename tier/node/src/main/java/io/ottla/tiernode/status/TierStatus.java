package io.ottla.tiernode.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.ottla.tier.state.Blockage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What is where, in the whole cluster.
 *
 * @param backup null unless the backup is on, or a topic is being loaded
 */
public record TierStatus(
        List<BrokerRow> brokers,
        List<PartitionRow> partitions,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Backup backup) {
    /** The JSON of the endpoints. It ignores unknown fields, which a newer node may send. */
    public static final JsonMapper MAPPER = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    /** What holds the backup or the load of each topic up, by its name. */
    public Map<String, String> backupProblems() {
        Map<String, String> problems = new HashMap<>();
        for (TopicRow row : backup == null ? List.<TopicRow>of() : backup.topics()) {
            Optional.ofNullable(row.problem()).ifPresent(text -> problems.put(row.topic(), text));
        }
        return problems;
    }

    /**
     * The backup.
     *
     * @param wholeMs the store has all records from before this wall time; null if a partition was never whole, its leader does not answer,
     *     or the state cannot be saved
     * @param recordsWholeMs the same without regard to the state
     * @param keepMs how long it keeps a deleted topic
     * @param lacksUsers whether it leaves the cluster's users out, because it has no key
     */
    public record Backup(
            @Nullable Long wholeMs,
            @Nullable Long recordsWholeMs,
            long keepMs,
            boolean lacksUsers,
            List<TopicRow> topics) {
        /** A copy of this status with only these rows. */
        public Backup with(List<TopicRow> rows) {
            return new Backup(wholeMs, recordsWholeMs, keepMs, lacksUsers, rows);
        }
    }

    /**
     * A topic in the backup.
     *
     * @param copy {@code clear}, {@code encrypted}, {@code tiered}, {@code left_out} or {@code lacks_key}
     * @param loading how many of its partitions have yet to take their records from the store
     */
    public record TopicRow(
            String topic,
            String copy,
            long storeBytes,
            @Nullable Long wholeMs,
            int loading,
            @Nullable String problem) {

        /** Problems name buckets and paths. */
        public TopicRow withoutDetails() {
            return new TopicRow(topic, copy, storeBytes, wholeMs, loading, problem == null ? null : "ask an operator");
        }
    }

    /** A broker, and what keeps it from the store. */
    public record BrokerRow(
            int id, boolean foundStore, @Nullable String problem) {}

    /**
     * A tiered partition. What only its leader knows is null if that does not answer.
     *
     * @param tieredEnd the first offset that is not in the store
     * @param lagBytes of the sealed segments that the store lacks
     * @param lagMs for how long the oldest of them has been due
     * @param unstoredMs the age of the oldest record that the store lacks; 0 if it has all
     * @param blocked the kind of the reason: one of {@link Blockage.Reason}, or {@code leader}
     * @param dropped how many records of the leader a restore in place would drop; null unless it has compared its log with a newer manifest
     */
    public record PartitionRow(
            String topic,
            int partition,
            @Nullable Integer leader,
            long logStart,
            @Nullable Long localStart,
            long tieredEnd,
            long storeBytes,
            @Nullable Long localBytes,
            @Nullable Long lagBytes,
            @Nullable Long lagMs,
            @Nullable Long unstoredMs,
            @Nullable String blocked,
            @Nullable String reason,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Long dropped) {

        /** Reasons name buckets and paths. */
        public PartitionRow withoutReason() {
            return new PartitionRow(
                    topic,
                    partition,
                    leader,
                    logStart,
                    localStart,
                    tieredEnd,
                    storeBytes,
                    localBytes,
                    lagBytes,
                    lagMs,
                    unstoredMs,
                    blocked,
                    null,
                    dropped);
        }
    }
}
