package io.ottla.mirror.link.commands;

import static io.ottla.clients.KafkaResults.result;
import static java.util.Objects.requireNonNull;

import io.ottla.admin.group.GroupPositions;
import io.ottla.clients.ClusterClients;
import io.ottla.mirror.link.History;
import io.ottla.mirror.link.LinkPart;
import io.ottla.mirror.link.SourceCluster;
import io.ottla.mirror.link.admin.Answers;
import io.ottla.mirror.link.admin.Link;
import io.ottla.mirror.link.admin.LinkAdmin;
import io.ottla.mirror.link.admin.MirrorAction;
import io.ottla.mirror.link.admin.MirrorTopic;
import io.ottla.mirror.link.admin.TopicSettings;
import io.ottla.mirror.link.groups.GroupKinds;
import io.ottla.mirror.link.groups.GroupOffsets;
import io.ottla.parts.MirrorState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.InvalidTopicException;

/**
 * The way back: makes a topic of the old source follow the cluster that it failed over to. The order is count, confirm, freeze,
 * save, rewind groups, truncate. After a failure the topic has all its records, and the command can be repeated.
 */
record Reversal(LinkCommands links, ClusterClients clients, Link link, boolean confirmed) {
    List<TopicResult> run(TopicChoice choice) {
        links.checkMayAlter(link);
        try (SourceCluster cluster = links.connect(link, LinkPart.timeout(links.node()))) {
            LinkAdmin source = cluster.checked(link.sourceId());
            Map<String, TopicResult> results = new TreeMap<>();
            choice.names()
                    .forEach(
                            name -> results.put(
                                    name,
                                    TopicResult.refusal(
                                            name,
                                            "the source has no writable copy of this topic: promote it or fail it over there first")));
            // Another team's topic may have a writable copy there too, such as one for tests.
            Set<String> linked = Set.copyOf(links.target().topicsOf(link.name()));
            List<String> names = links.target().topicNames().stream()
                    .filter(choice::includes)
                    .filter(name -> choice.names().contains(name)
                            || linked.contains(name)
                            || link.settings().selectsTopic(name))
                    .toList();
            Map<String, MirrorTopic> own = links.target().mirrors(names);
            Map<String, MirrorTopic> copies = copies(source, names);
            Set<String> atSource = source.topicNames();
            for (String name : names) {
                if (atSource.contains(name)
                        && link.settings().selectsTopic(name)
                        && !isLinked(own, name)
                        && !isLinked(copies, name)) {
                    results.putIfAbsent(
                            name,
                            TopicResult.refusal(
                                    name,
                                    "the source's topic is no writable copy of this one: delete it here to mirror the source's, or exclude it"));
                }
            }
            links.target().topics(copies.keySet()).all().forEach((name, local) -> {
                MirrorTopic copy = requireNonNull(copies.get(name));
                if (!copy.values().containsKey(MirrorTopic.SOURCE_TOPIC_ID) || !copy.isCopyOf(local)) {
                    return;
                }
                if (isLinked(own, name)) {
                    results.put(name, TopicResult.done(name, "already a mirror"));
                } else if (copy.is(MirrorState.WRITABLE)) {
                    results.put(name, attempt(source, local, copy, Optional.ofNullable(own.get(name))));
                }
            });
            return List.copyOf(results.values());
        }
    }

    private static boolean isLinked(Map<String, MirrorTopic> mirrors, String topic) {
        return mirrors.containsKey(topic) && mirrors.get(topic).isLinked();
    }

    private static Map<String, MirrorTopic> copies(LinkAdmin source, List<String> names) {
        try {
            return source.mirrors(names);
        } catch (InvalidTopicException e) {
            throw new InvalidRequestException(
                    "the source is not Ottla, so no topic has failed over to it: use a flow", e);
        }
    }

    private TopicResult attempt(
            LinkAdmin source, TopicDescription local, MirrorTopic copy, Optional<MirrorTopic> here) {
        try {
            TopicDescription original =
                    requireNonNull(source.topics(List.of(local.name())).all().get(local.name()));
            if (local.partitions().size() > original.partitions().size()) {
                return TopicResult.refusal(
                        local.name(), "it has more partitions than at the source: add partitions there first");
            }
            if (copy.number(new TopicPartition(local.name(), 0), "end.offset").isEmpty()) {
                return TopicResult.refusal(
                        local.name(),
                        "the source no longer knows where mirroring ended: delete the topic here to copy it again");
            }
            Optional<MirrorTopic> formerMirror =
                    here.filter(own -> own.values().containsKey(MirrorTopic.SOURCE_TOPIC_ID) && own.isCopyOf(original));
            Map<TopicPartition, CommonEnd> cuts = new HashMap<>();
            try (var consumer = clients.consumer(CutRecords.CLIENT_ID, Map.of("auto.offset.reset", "none"))) {
                for (TopicPartitionInfo info : local.partitions()) {
                    TopicPartition partition = new TopicPartition(local.name(), info.partition());
                    cuts.put(
                            partition,
                            CommonEnd.of(partition, copy, formerMirror).checked(partition, consumer));
                }
            }
            return reverse(source, original, cuts, absenceRemark(local));
        } catch (KafkaException e) {
            return TopicResult.refusal(local.name(), Answers.reason(e));
        }
    }

    private TopicResult reverse(
            LinkAdmin source, TopicDescription original, Map<TopicPartition, CommonEnd> cuts, String absence) {
        String name = original.name();
        Optional<History> history = History.of(links.target(), source, cuts.keySet());
        Map<TopicPartition, Long> sourceStarts = source.starts(cuts.keySet()).all();
        Map<TopicPartition, Long> lackedBefore = history.isPresent() ? sourceStarts : Map.of();
        CutRecords tail = CutRecords.of(name, cuts, links.target(), lackedBefore);
        boolean copiedAgain = tail.compacted() && tail.offsets() > 0;
        String outlook = history.filter(found -> !copiedAgain)
                        .map(found -> "; " + found.effect())
                        .orElse("")
                + gapRemark(sourceStarts, cuts)
                + absence;
        if (links.dryRun() || (tail.offsets() > 0 && !confirmed)) {
            return preview(tail, outlook);
        }
        links.target().changeMirror(MirrorAction.FREEZE, name, Map.of(), false);
        try {
            if (links.target().awaitState(List.of(name), MirrorState.READ_ONLY).isEmpty()) {
                throw new KafkaException(
                        "it lacks replicas, or has an open transaction that 'ottla transaction list' shows");
            }
            tail = CutRecords.of(name, cuts, links.target(), lackedBefore);
            if (tail.offsets() > 0 && !confirmed) {
                return preview(tail, " (the topic is read-only now)");
            }
            // Of two operators who reverse both sides at once, at least one sees the other's freeze.
            if (source.mirrors(List.of(name)).values().stream().noneMatch(copy -> copy.is(MirrorState.WRITABLE))) {
                throw new KafkaException("the source's topic is no longer writable");
            }
            long saved = tail.save(clients, links.target());
            rewindGroups(name, cuts);
            String groups = GroupsAhead.lower(links.target(), source, link.settings(), cuts.keySet());
            History.note(links.target(), link.name(), name, history);
            Map<String, String> arguments = new HashMap<>(Map.of(
                    "link",
                    link.name(),
                    MirrorTopic.SOURCE_TOPIC_ID,
                    original.topicId().toString()));
            arguments.putAll(tail.arguments(System.currentTimeMillis()));
            links.target().changeMirror(MirrorAction.REVERSE, name, arguments, false);
            return new TopicResult(
                    name,
                    false,
                    (tail.offsets() == 0
                                    ? "mirroring"
                                    : "mirroring; saved " + saved + " records to " + tail.archive() + tierRemark(name))
                            + outlook
                            + groups,
                    tail.offsets());
        } catch (KafkaException e) {
            return TopicResult.refusal(
                    name, Answers.reason(e) + "; the topic stays read-only: repeat the command, or unfreeze it");
        }
    }

    private static String absenceRemark(TopicDescription local) {
        Set<Integer> absent = new TreeSet<>();
        local.partitions()
                .forEach(partition -> partition.replicas().stream()
                        .filter(replica -> !partition.isr().contains(replica))
                        .forEach(replica -> absent.add(replica.id())));
        return absent.isEmpty() ? "" : "; it copies nothing until the nodes " + absent + " have made the cut too";
    }

    private static String gapRemark(Map<TopicPartition, Long> starts, Map<TopicPartition, CommonEnd> cuts) {
        return cuts.entrySet().stream()
                        .anyMatch(cut -> starts.getOrDefault(cut.getKey(), 0L)
                                > cut.getValue().offset())
                ? "; the source has deleted the records that follow, so it stands as GAP until 'resume --accept-loss' drops all that it has"
                : "";
    }

    private String tierRemark(String topic) {
        return links.target().describe("", List.of(topic)).values().values().stream()
                        .anyMatch(TopicSettings::isTiered)
                ? "; if the store has some of them, it stands as DIVERGED until 'resume --accept-loss'"
                : "";
    }

    private TopicResult preview(CutRecords tail, String remark) {
        String effect = "would truncate " + tail.offsets() + " offsets and save their records to " + tail.archive()
                + (tail.compacted() && tail.offsets() > 0 ? ", and copy the compacted partitions again" : "") + remark;
        return new TopicResult(
                tail.topic(),
                !links.dryRun(),
                links.dryRun() ? effect : effect + ": repeat with --confirm (HTTP: confirm=true)",
                tail.offsets());
    }

    /** An offset past the cut would skip the other cluster's records. So would a share group's states of single records there. */
    private void rewindGroups(String topic, Map<TopicPartition, CommonEnd> cuts) {
        Map<TopicPartition, Long> ends = new HashMap<>();
        cuts.forEach((partition, cut) -> ends.put(partition, cut.offset()));
        Map<TopicPartition, Long> written = links.target().allEnds(List.of(topic));
        Admin admin = links.target().admin();
        var groups = result(admin.listGroups().all());
        GroupKinds kinds = GroupKinds.of(groups);
        kinds.committed(links.target(), GroupKinds.names(groups).toList()).all().forEach((group, offsets) -> {
            var changes = GroupOffsets.clamp(offsets, ends);
            changes.entrySet()
                    .removeIf(entry -> entry.getValue().equals(offsets.get(entry.getKey()))
                            && (!kinds.shares().contains(group)
                                    || Objects.equals(written.get(entry.getKey()), ends.get(entry.getKey()))));
            try {
                if (!changes.isEmpty()) {
                    result(kinds.commit(admin, group, changes));
                }
            } catch (KafkaException e) {
                throw GroupPositions.hasMembers(e)
                        ? new KafkaException("group " + group + " has read past the cut: stop its consumers", e)
                        : e;
            }
        });
    }
}
