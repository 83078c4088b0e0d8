package io.ottla.console.api;

import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.admin.topic.RecordDeletion;
import io.ottla.web.Json;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.Right;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;

/** Deletes the oldest records of a topic in two steps: a dry run names the offsets, and a second call applies them. */
record RecordDeletions(Backend backend) {
    List<Endpoint> all() {
        Right delete = Parameters.onTopic(AclOperation.DELETE);
        return List.of(
                backend.get("/topics/{topic}/deletion-plan", "Show which records a deletion would remove", this::plan)
                        .asking("before", "at", "partition")
                        .answering("ConsoleDeletionPlan")
                        .needs(delete),
                Endpoint.post(
                                "/topics/{topic}/deletion",
                                "Delete the records of a dry run",
                                backend.withBody(this::apply))
                        .taking("ConsoleDeletionPlan")
                        .needs(delete));
    }

    private RecordDeletion plan(Call call) {
        String topic = usersTopic(call);
        String before = Parameters.choice(call, "before", "end", "offset", "timestamp");
        long at = Parameters.at(call, before);
        List<TopicPartition> partitions = backend.partitions(topic, call.queryNumber("partition")).stream()
                .map(one -> new TopicPartition(topic, one.id()))
                .toList();
        return backend.withAdmin(
                call,
                admin -> before.equals("timestamp")
                        ? RecordDeletion.beforeTime(admin, partitions, at)
                        : RecordDeletion.beforeOffset(admin, partitions, before.equals("end") ? Long.MAX_VALUE : at));
    }

    private Object apply(Call call, ByteString body) {
        String topic = usersTopic(call);
        JsonNode entries = Json.parse(body.toArray())
                .map(json -> json.path("cuts"))
                .filter(list -> list.isArray() && !list.isEmpty())
                .orElseThrow(() -> HttpError.of(400, "The body must be JSON with the cuts of a dry run"));
        List<RecordDeletion.Cut> cuts = new ArrayList<>();
        int partitions = backend.topic(topic).partitions().size();
        for (JsonNode entry : entries) {
            JsonNode partition = entry.path("partition");
            JsonNode before = entry.path("before");
            // To the broker, the offset -1 would mean all records.
            if (!partition.isInt()
                    || partition.asInt() < 0
                    || partition.asInt() >= partitions
                    || !(before.isInt() || before.isLong())
                    || before.asLong() < 0) {
                throw HttpError.of(
                        400, "Each cut needs a partition of the topic, and the offset before which records go");
            }
            cuts.add(new RecordDeletion.Cut(
                    partition.asInt(),
                    entry.path("start").asLong(),
                    before.asLong(),
                    entry.path("end").asLong()));
        }
        return backend.withAdmin(call, admin -> {
            RecordDeletion.apply(admin, topic, cuts);
            return Map.of();
        });
    }

    private static String usersTopic(Call call) {
        String topic = Parameters.topic(call);
        RecordDeletion.refusal(topic).ifPresent(reason -> {
            throw HttpError.of(400, reason);
        });
        return topic;
    }
}
