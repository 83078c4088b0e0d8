package io.ottla.mirror.flow.progress;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.web.Json;
import java.io.IOException;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * The last copied offset of a partition, as a record of Connect's offsets topic. An id is empty if MirrorMaker wrote the
 * record or if the source has no such id.
 *
 * @param epoch the source's leader epoch of that record; -1 if unknown
 * @param copy where the copy ended then
 * @param ownAliases whether the flow followed aliases of the file that differ from the clusters' names
 */
public record PartitionProgress(
        long offset, int epoch, TopicIds ids, String clusterId, CopyEnd copy, boolean ownAliases) {
    public static final String CONNECTOR = "MirrorSourceConnector";

    public PartitionProgress(long offset, int epoch, TopicIds ids, String clusterId) {
        this(offset, epoch, ids, clusterId, CopyEnd.UNKNOWN, false);
    }

    /** The target offset of the last record that was written; -1 if unknown. */
    public long copyOffset() {
        return copy.lastRecord();
    }

    /** A copy of this progress with other offsets. The partition and the epoch stay. */
    PartitionProgress at(long otherOffset, long otherCopyOffset) {
        return new PartitionProgress(
                otherOffset, epoch, ids, clusterId, new CopyEnd(otherCopyOffset, copy.hasMarker()), ownAliases);
    }

    /** Whether {@link #copyOffset} is known, and is an offset of the current copy. */
    public boolean isOfCopy(TopicIds current) {
        return copyOffset() >= 0 && !differ(ids.copy(), current.copy());
    }

    /** Where copying continues, and a warning unless that is the next offset. With an epoch the consumer detects truncation. */
    public record Resume(long offset, Optional<Integer> epoch, Optional<String> warning) {
        Resume(long offset, Optional<String> warning) {
            this(offset, Optional.empty(), warning);
        }
    }

    public Resume resume(TopicIds current, long start, long end) {
        long next = offset + 1;
        if (differ(ids.copy(), current.copy())) {
            return new Resume(
                    start, Optional.of("the target topic was recreated; copying the source from its beginning"));
        }
        if (differ(ids.original(), current.original())) {
            return new Resume(start, Optional.of("the source topic was recreated; copying it from its beginning"));
        }
        if (epoch >= 0
                && next >= start
                && !ids.original().isEmpty()
                && ids.original().equals(current.original())) {
            return new Resume(
                    Math.min(next, end),
                    Optional.of(epoch),
                    next > end
                            ? Optional.of("the source was truncated before offset " + next
                                    + "; the copy keeps the lost records")
                            : Optional.empty());
        }
        if (next > end) {
            return new Resume(
                    start,
                    Optional.of("the source ends at " + end + ", before offset " + next
                            + ": it was recreated or truncated; copying it from its beginning"));
        }
        if (next < start) {
            return new Resume(
                    start,
                    Optional.of("gap: the source deleted offsets " + next + " to " + (start - 1)
                            + " before they were copied"));
        }
        return new Resume(next, Optional.empty());
    }

    public static boolean differ(String id, String other) {
        return !id.isEmpty() && !other.isEmpty() && !id.equals(other);
    }

    /** Connect looks keys up by their bytes, so the order of the fields matters. */
    public static String key(String alias, TopicPartition partition) {
        var key = Json.mapper().createArrayNode().add(CONNECTOR);
        key.addObject()
                .put("cluster", alias)
                .put("partition", partition.partition())
                .put("topic", partition.topic());
        return key.toString();
    }

    public byte[] value() {
        var json = Json.object()
                .put("offset", offset)
                .put("leaderEpoch", epoch)
                .put("topicId", ids.original())
                .put("copyId", ids.copy())
                .put("clusterId", clusterId)
                .put("copyOffset", copyOffset());
        if (copy.hasMarker()) {
            json.put("marker", true);
        }
        return (ownAliases ? json.put("ownAliases", true) : json).toString().getBytes(UTF_8);
    }

    /** Whether a flow wrote the record, not MirrorMaker, and used the clusters' names. */
    public static boolean isOfFlowWithoutAliases(byte[] value) {
        try {
            JsonNode json = Json.mapper().readTree(value);
            return json.has("topicId") && !json.path("ownAliases").asBoolean();
        } catch (IOException e) {
            return false;
        }
    }

    public static PartitionProgress parse(byte[] value) {
        String advice = "the progress record has no offset: overwrite it in the offsets topic";
        try {
            JsonNode json = Json.mapper().readTree(value);
            if (!json.path("offset").isIntegralNumber()) {
                throw new KafkaException(advice);
            }
            return new PartitionProgress(
                    json.path("offset").asLong(),
                    json.path("leaderEpoch").asInt(-1),
                    new TopicIds(
                            json.path("topicId").asText(), json.path("copyId").asText()),
                    json.path("clusterId").asText(),
                    new CopyEnd(
                            json.path("copyOffset").asLong(-1),
                            json.path("marker").asBoolean()),
                    json.path("ownAliases").asBoolean());
        } catch (IOException e) {
            throw new KafkaException(advice, e);
        }
    }
}
