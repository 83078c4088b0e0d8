package io.ottla.console.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.clients.admin.StreamsTopics;
import io.ottla.parts.ClusterFacts;
import io.ottla.web.Json;
import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.HttpError;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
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
        GroupReader group = new GroupReader(backend, call);
        Map<TopicPartition, Long> committed = group.committed();
        Set<String> warnings = new LinkedHashSet<>();
        Map<TopicPartition, Long> targets = new HashMap<>();
        Set<String> internal = group.internalTopics();
        if (!internal.isEmpty()) {
            warnings.add(StreamsTopics.RESET_WARNING);
        }
        topics(call, committed, internal).forEach(topic -> targets.putAll(targets(call, topic, warnings)));
        if (group.describe().isEmpty()) {
            warnings.add("This group does not exist. The reset creates it as a consumer group; check the name.");
        }
        if (group.isShared()) {
            warnings.add("Every record from the new offsets on is delivered anew, even if it was acknowledged.");
        }
        List<Change> changes = targets.keySet().stream()
                .sorted(GroupReader.BY_NAME)
                .map(one -> new Change(one.topic(), one.partition(), committed.get(one), targets.get(one)))
                .toList();
        return new Plan(changes, hasMembers(group) ? ACTIVE : null, List.copyOf(warnings));
    }

    /** The topic that the call names, or else all in which the group has offsets, except a streams group's internal ones. */
    private List<String> topics(Call call, Map<TopicPartition, Long> committed, Set<String> internal) {
        Optional<String> named = call.query("topic").filter(topic -> !topic.isEmpty());
        if (named.isPresent()) {
            return List.of(named.get());
        }
        List<String> all = committed.keySet().stream()
                .map(TopicPartition::topic)
                .distinct()
                .filter(topic -> backend.node().hasTopic(topic) && !internal.contains(topic))
                .toList();
        if (all.isEmpty() || call.queryNumber("partition").isPresent()) {
            throw HttpError.of(
                    400, all.isEmpty() ? "The group has no offsets yet; name a topic" : "A partition needs a topic");
        }
        return all;
    }

    private Map<TopicPartition, Long> targets(Call call, String topic, Set<String> warnings) {
        call.rights().require(AclOperation.DESCRIBE, AclResource.topic(topic));
        String to = Parameters.choice(call, "to", "beginning", "end", "offset", "timestamp");
        long at = Parameters.at(call, to);
        List<ClusterFacts.Partition> partitions = backend.partitions(topic, call.queryNumber("partition"));
        return backend.read(call, topic, partitions, ranges -> {
            if (ranges.ends().size() < partitions.size()) {
                throw HttpError.of(
                        503,
                        "A partition of " + topic
                                + " has no leader that answers; wait for it, or reset single partitions");
            }
            Map<TopicPartition, Long> located = ranges.locate(to, at);
            if (!ranges.stable().endingBefore(located).isEmpty()) {
                warnings.add("The new offsets skip records of an open transaction, even if it commits later.");
            }
            return located;
        });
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
        if (hasMembers(group)) {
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

    private static boolean hasMembers(GroupReader group) {
        return group.describe().filter(found -> !found.members().isEmpty()).isPresent();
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
