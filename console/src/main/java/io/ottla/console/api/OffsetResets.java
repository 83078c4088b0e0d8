package io.ottla.console.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.admin.group.DescribedGroup;
import io.ottla.admin.group.GroupReset;
import io.ottla.admin.group.ResetTarget;
import io.ottla.parts.ClusterFacts;
import io.ottla.web.Json;
import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.HttpError;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.jspecify.annotations.Nullable;

/**
 * Resets a group in two steps. The dry run lists changes. Applying them checks that the group has not moved since, and
 * returns the changes that undo them. The node keeps no state between the steps.
 */
record OffsetResets(Backend backend) {
    private static final String ACTIVE = "The group has members. Stop its consumers, then try again.";

    /** A null offset means that the group has no commit. */
    record Change(
            String topic,
            int partition,
            @Nullable Long from,
            @Nullable Long to) {
        TopicPartition id() {
            return new TopicPartition(topic, partition);
        }

        Change inverse() {
            return new Change(topic, partition, to, from);
        }
    }

    record Plan(List<Change> changes, @Nullable String refusal, List<String> warnings) {}

    List<Endpoint> all() {
        return List.of(
                backend.get("/group/reset-plan", "Show what a reset would change", this::plan)
                        .asking("group", "topic", "partition", "to", "at")
                        .answering("ConsoleResetPlan")
                        .needs(Parameters.onGroup(AclOperation.DESCRIBE)),
                Endpoint.post(
                                "/group/offsets",
                                "Apply or undo a reset",
                                backend.withBody((call, body) -> apply(call, parse(body.toArray()))))
                        .asking("group")
                        .taking("ConsoleResetPlan")
                        .answering("ConsoleResetUndo")
                        .needs(Parameters.onGroup(AclOperation.READ)));
    }

    private Plan plan(Call call) {
        String group = Parameters.group(call);
        ResetTarget target = target(call);
        return backend.withAdmin(call, admin -> {
            GroupReset reset = new GroupReset(admin, group, false);
            GroupReset.Plan plan = reset.plan(
                    partitions(call, reset),
                    target,
                    call.query("topic").orElse("").isEmpty());
            List<Change> changes = plan.changes().stream()
                    .map(one ->
                            new Change(one.partition().topic(), one.partition().partition(), one.from(), one.to()))
                    .toList();
            return new Plan(changes, hasMembers(reset.group()) ? ACTIVE : null, plan.warnings());
        });
    }

    private static ResetTarget target(Call call) {
        String to = Parameters.choice(call, "to", "beginning", "end", "offset", "timestamp");
        return switch (to) {
            case "end" -> new ResetTarget.Latest();
            case "offset" -> new ResetTarget.ToOffset(Parameters.at(call, to));
            case "timestamp" -> new ResetTarget.ToTime(Instant.ofEpochMilli(Parameters.at(call, to)));
            default -> new ResetTarget.Earliest();
        };
    }

    private List<TopicPartition> partitions(Call call, GroupReset reset) {
        List<TopicPartition> partitions = new ArrayList<>();
        for (String topic : topics(call, reset)) {
            call.rights().require(AclOperation.DESCRIBE, AclResource.topic(topic));
            for (ClusterFacts.Partition one : backend.partitions(topic, call.queryNumber("partition"))) {
                if (!one.online()) {
                    throw HttpError.of(
                            503,
                            "A partition of " + topic
                                    + " has no leader that answers; wait for it, or reset single partitions");
                }
                partitions.add(new TopicPartition(topic, one.id()));
            }
        }
        return partitions;
    }

    /** The topic that the call names, or else all of the group. */
    private List<String> topics(Call call, GroupReset reset) {
        Optional<String> named = call.query("topic").filter(topic -> !topic.isEmpty());
        if (named.isPresent()) {
            return List.of(named.get());
        }
        List<String> all =
                reset.topics().stream().filter(backend.node()::hasTopic).toList();
        if (all.isEmpty() || call.queryNumber("partition").isPresent()) {
            throw HttpError.of(
                    400, all.isEmpty() ? "The group has no offsets yet; name a topic" : "A partition needs a topic");
        }
        return all;
    }

    private Map<String, Object> apply(Call call, List<Change> changes) {
        GroupReader group = new GroupReader(backend, call);
        check(call, group, changes);
        Map<TopicPartition, OffsetAndMetadata> commits = new HashMap<>();
        Set<TopicPartition> removals = new HashSet<>();
        for (Change change : changes) {
            Long to = change.to();
            if (Objects.equals(change.from(), to) && (to == null || !group.isShared())) {
                // Committing the same offset again would erase its metadata. For a share group it is a real reset.
                continue;
            }
            if (to == null) {
                removals.add(change.id());
            } else {
                commits.put(change.id(), new OffsetAndMetadata(to));
            }
        }
        if (!removals.isEmpty()) {
            call.rights().require(AclOperation.DELETE, AclResource.group(group.name()));
        }
        group.change(commits, removals);
        return Map.of("undo", changes.stream().map(Change::inverse).toList());
    }

    private void check(Call call, GroupReader group, List<Change> changes) {
        Map<String, Long> lastPartitions = new HashMap<>();
        changes.forEach(change -> lastPartitions.merge(change.topic(), (long) change.partition(), Long::max));
        lastPartitions.forEach((topic, last) -> {
            call.rights().require(AclOperation.READ, AclResource.topic(topic));
            backend.partitions(topic, Optional.of(last));
        });
        if (hasMembers(group.describe())) {
            throw HttpError.of(409, ACTIVE);
        }
        Map<TopicPartition, Long> committed = group.committed();
        for (Change change : changes) {
            Long now = committed.get(change.id());
            // An offset that is already at its target lets a request be retried.
            if (!Objects.equals(now, change.from()) && !Objects.equals(now, change.to())) {
                throw HttpError.of(
                        409,
                        "The group's offset in " + change.id()
                                + " has changed since. Nothing was reset; start with a new dry run.");
            }
        }
    }

    private static boolean hasMembers(Optional<DescribedGroup> group) {
        return group.filter(found -> !found.members().isEmpty()).isPresent();
    }

    private static List<Change> parse(byte[] body) {
        JsonNode entries = Json.parse(body)
                .map(json -> json.path("changes"))
                .filter(list -> list.isArray() && !list.isEmpty())
                .orElseThrow(() -> HttpError.of(400, "The body must be JSON with the changes of a dry run"));
        Map<TopicPartition, Change> changes = new LinkedHashMap<>();
        for (JsonNode entry : entries) {
            JsonNode partition = entry.path("partition");
            if (!entry.path("topic").isTextual() || !partition.isInt() || partition.asInt() < 0) {
                throw HttpError.of(400, "Each change needs a topic and a partition");
            }
            Change change = new Change(
                    entry.path("topic").asText(),
                    partition.asInt(),
                    offset(entry.path("from")),
                    offset(entry.path("to")));
            if (changes.put(change.id(), change) != null) {
                throw HttpError.of(400, "The changes name " + change.id() + " twice");
            }
        }
        return List.copyOf(changes.values());
    }

    private static @Nullable Long offset(JsonNode value) {
        if (value.isNull()) {
            return null;
        }
        if (!(value.isInt() || value.isLong()) || value.asLong() < 0) {
            throw HttpError.of(400, "Each change needs from and to: an offset, or null for no commit");
        }
        return value.asLong();
    }
}
