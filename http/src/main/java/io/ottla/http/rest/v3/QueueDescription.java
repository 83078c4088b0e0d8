package io.ottla.http.rest.v3;

import akka.http.javadsl.model.HttpResponse;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.admin.group.QueueCounts;
import io.ottla.limits.conventions.KeyWaits;
import io.ottla.limits.conventions.LetterTopic;
import io.ottla.web.Json;
import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.CallPool;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.HttpError;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;

/** Tells how many jobs of a queue wait, are held or delayed, and have been dropped. */
record QueueDescription(ClusterAccess cluster, CallPool pool) {
    private static final int NOT_FOUND = 40403;
    private static final int UNKNOWN = 50302;

    Endpoint endpoint() {
        return Endpoint.get(
                        QueueEndpoints.GROUP + "/topics/{topic_name}",
                        "Describe a queue",
                        cluster.in((call, links) -> Endpoint.blocking(pool, _ -> describe(call, links))
                                .handle(call)))
                .answering("KafkaQueue");
    }

    private HttpResponse describe(Call call, Links links) {
        String group = call.parameter("share_group_id");
        String topic = call.parameter("topic_name");
        call.rights().require(AclOperation.DESCRIBE, AclResource.group(group));
        call.rights().require(AclOperation.DESCRIBE, AclResource.topic(topic));
        List<QueueCounts.Partition> partitions = read(call, group).stream()
                .filter(one -> one.topic().equals(topic))
                .toList();
        if (partitions.isEmpty()) {
            throw HttpError.coded(
                    NOT_FOUND, "No worker of the share group " + group + " has asked for the topic " + topic);
        }
        partitions.stream()
                .filter(one -> one.counts() == null && one.startOffset() >= 0)
                .findFirst()
                .ifPresent(one -> {
                    // A sum without it would look like progress.
                    throw HttpError.coded(
                            UNKNOWN,
                            "The leader of partition " + one.partition()
                                    + " does not answer, or its cluster is no Ottla");
                });
        ObjectNode queue = Json.object().put("kind", "KafkaQueue");
        queue.putObject("metadata").put("self", links.url("share-groups", group, "topics", topic));
        queue.put("share_group_id", group).put("topic_name", topic);
        queue.put("own_dead_letter_topic", existing(new LetterTopic(group, topic).name()));
        put(
                queue,
                QueueCounts.sum(partitions.stream()
                        .map(QueueCounts.Partition::counts)
                        .filter(Objects::nonNull)
                        .toList()));
        ArrayNode each = queue.putArray("partitions");
        for (QueueCounts.Partition one : partitions) {
            ObjectNode row =
                    each.addObject().put("partition_id", one.partition()).put("start_offset", one.startOffset());
            put(row, Objects.requireNonNullElse(one.counts(), QueueCounts.sum(List.of())));
        }
        return Json.response(200, queue);
    }

    /** Null before the first letter, and for a group whose failed jobs go elsewhere or are dropped. */
    private @Nullable String existing(String topic) {
        return cluster.ask(admin -> admin.describeTopics(List.of(topic)).allTopicNames())
                .handle((found, failure) -> failure == null ? topic : null)
                .toCompletableFuture()
                .join();
    }

    private List<QueueCounts.Partition> read(Call call, String group) {
        try {
            return QueueCounts.read(cluster.kafka().settings().clients().as(call.caller()), "ottla-rest-queue", group);
        } catch (RetriableException passing) {
            throw HttpError.coded(UNKNOWN, "The queue cannot be described now: " + passing.getMessage());
        }
    }

    private static void put(ObjectNode target, QueueCounts counts) {
        target.put("waiting", counts.waiting())
                .put("held", counts.held())
                .put("delayed", counts.delayed())
                .put("dead_letters_waiting", counts.deadLettersWaiting())
                .put("oldest_age_ms", counts.oldestAgeMs())
                .put("held_back", counts.heldBack())
                .putObject("dropped")
                .put("rejected", counts.dropped().rejected())
                .put("delivery_limit", counts.dropped().deliveryLimit())
                .put("retention", counts.dropped().retention());
        KeyWaits waits = counts.keyWaits();
        target.put("dead_letters", counts.deadLetters()).put("waiting_for_key", waits == null ? null : waits.jobs());
        ArrayNode keys = target.putArray("blocking_keys");
        Objects.requireNonNullElse(waits, KeyWaits.NONE)
                .keys()
                .forEach(key -> keys.addObject()
                        .put("key", key.key())
                        .put("jobs", key.jobs())
                        .put("offset", key.offset()));
    }
}
