package io.ottla.mirror.flow;

import static io.ottla.clients.KafkaResults.result;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toMap;

import io.ottla.admin.group.GroupPositions;
import io.ottla.clients.TopicState;
import io.ottla.mirror.flow.offsets.MirrorRecords;
import io.ottla.mirror.flow.offsets.OffsetHistory;
import io.ottla.mirror.flow.progress.PartitionProgress;
import io.ottla.mirror.link.groups.GroupKinds;
import io.ottla.mirror.link.groups.GroupSync;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.apache.kafka.connect.mirror.Checkpoint;
import org.jspecify.annotations.Nullable;

/** Translates the offsets of the source's groups, writes checkpoints, and commits for groups that are idle on the target. */
final class CheckpointJob extends FlowJob {
    private static final int SYNCS_PER_PARTITION = 1024;

    private final Map<TopicPartition, OffsetHistory> histories = new HashMap<>();
    private final Map<TopicPartition, String> copyIds = new HashMap<>();
    private final Map<Key, Checkpoint> written = new HashMap<>();

    /** The offsets that the groups have from this flow. Before its first commit, a group's oldest known checkpoint stands in. */
    private final Map<Key, Checkpoint> given = new HashMap<>();

    private final EpochEnds epochEnds = new EpochEnds(source);
    private final SiblingCheckpoints siblings = new SiblingCheckpoints(flow, target);
    private final Circles circles = new Circles(flow, source, target);
    private Set<String> circling = Set.of();
    private Set<String> shares = Set.of();
    private String topicId = "";
    private @Nullable Clients clients;
    private @Nullable List<String> groups;

    private record Key(String group, TopicPartition remote) {}

    private record Clients(TopicState syncs, TopicState checkpoints, Producer<byte[], byte[]> producer) {}

    CheckpointJob(Flow flow) {
        super(flow, "checkpoints");
    }

    @Override
    void work() {
        if (flow.leaders().isEmpty()) {
            return;
        }
        boolean emit = isDue("emit.checkpoints", 60);
        boolean commit = isDue("sync.group.offsets", 60);
        if (!emit && !commit) {
            return;
        }
        // Syncs are read before offsets. Otherwise an offset of a deleted topic could meet the syncs of its successor.
        Clients open = catchUp();
        if (isDue("refresh.groups", 2) || groups == null) {
            List<GroupListing> listed = result(source.admin().listGroups().valid()).stream()
                    .filter(group -> group.protocol().isEmpty()
                            || Set.of("consumer", "streams", "share").contains(group.protocol()))
                    .filter(group -> flow.rules().groups.shouldReplicateGroup(group.groupId()))
                    .toList();
            groups = listed.stream().map(GroupListing::groupId).toList();
            shares = listed.stream()
                    .filter(group -> group.protocol().equals("share"))
                    .map(GroupListing::groupId)
                    .collect(Collectors.toSet());
        }
        Set<String> existing = new HashSet<>(groups);
        written.keySet().removeIf(key -> !existing.contains(key.group()));
        given.keySet().removeIf(key -> !existing.contains(key.group()));
        written.forEach(given::putIfAbsent);
        var copies = target.topics(name -> true);
        topicId = sameTopic(copies, flow.rules().checkpointTopic(), topicId);
        if (commit) {
            siblings.catchUp(copies.keySet());
        }
        Map<String, String> sourceIds = new HashMap<>();
        Map<String, TopicDescription> originals = source.topics(flow.rules()::copies);
        circling = circles.among(originals, true);
        originals.forEach((name, original) -> sourceIds.put(name, Cluster.topicId(original)));
        epochEnds.newRound(sourceIds);
        // The syncs of an earlier copy of the same name would let groups skip records.
        histories.keySet().removeIf(partition -> {
            TopicDescription copy = copies.get(flow.rules().remote(partition.topic()));
            return copy == null || PartitionProgress.differ(copyIds.getOrDefault(partition, ""), Cluster.topicId(copy));
        });
        copyIds.keySet().retainAll(histories.keySet());
        Set<TopicPartition> online = new HashSet<>();
        copies.forEach((name, copy) -> copy.partitions().stream()
                .filter(info -> Cluster.hasLeader(copy, info.partition()))
                .forEach(info -> online.add(new TopicPartition(name, info.partition()))));
        for (String group : existing) {
            flow.problems().attempt("group " + group, () -> {
                // A reader of checkpoints would take a share group for a consumer group.
                boolean emits = emit && !shares.contains(group);
                Map<TopicPartition, Long> overtaken = new HashMap<>();
                List<Checkpoint> checkpoints = emits || commit ? translate(group, online, overtaken) : List.of();
                if (emits) {
                    emit(open.producer(), checkpoints);
                }
                if (commit && !checkpoints.isEmpty()) {
                    commit(group, checkpoints);
                }
                requireUnreadRecords(overtaken);
            });
        }
    }

    private Clients catchUp() {
        String topic = flow.rules().checkpointTopic();
        if (clients == null) {
            target.ensureCompacted(topic, 1, "checkpoints.topic");
            target.keepCompacted(topic, flow.problems());
            clients = new Clients(
                    syncCluster().reader(flow.rules().syncTopic(), skippingMalformed(this::addSync)),
                    target.reader(topic, skippingMalformed(this::addCheckpoint)),
                    target.producer(Map.of()));
        }
        Clients open = clients;
        open.syncs().readToEnd(syncCluster().admin());
        open.checkpoints().readToEnd(target.admin());
        return open;
    }

    private void addSync(ConsumerRecord<byte[], byte[]> record) {
        var sync = MirrorRecords.readSync(record);
        String copyId = MirrorRecords.copyId(record);
        if (PartitionProgress.differ(Objects.requireNonNullElse(copyIds.put(sync.getKey(), copyId), ""), copyId)) {
            histories.remove(sync.getKey());
        }
        histories
                .computeIfAbsent(sync.getKey(), _ -> new OffsetHistory(SYNCS_PER_PARTITION))
                .add(sync.getValue());
    }

    private void addCheckpoint(ConsumerRecord<byte[], byte[]> record) {
        Checkpoint checkpoint = Checkpoint.deserializeRecord(record);
        written.put(new Key(checkpoint.consumerGroupId(), checkpoint.topicPartition()), checkpoint);
    }

    private TopicState.Builder skippingMalformed(TopicState.Builder builder) {
        return record -> {
            try {
                builder.apply(record);
            } catch (RuntimeException e) {
                flow.problems()
                        .report("topic " + record.topic(), "skipped records that are not in MirrorMaker's format");
            }
        };
    }

    /** Throws if the source still has records at these offsets of a group, which the copy has deleted. */
    private void requireUnreadRecords(Map<TopicPartition, Long> overtaken) {
        if (overtaken.isEmpty()) {
            return;
        }
        source.offsets(List.copyOf(overtaken.keySet()), OffsetSpec.earliest()).forEach((partition, start) -> {
            if (result(start) <= requireNonNull(overtaken.get(partition))) {
                throw new KafkaException(
                        "the copy of " + partition + " has deleted records that the group has not read;"
                                + " check its retention, and compress it if the source is compressed");
            }
        });
    }

    /** Adds to {@code overtaken} the group's offsets whose copies lie below the target's start. */
    private List<Checkpoint> translate(String group, Set<TopicPartition> online, Map<TopicPartition, Long> overtaken) {
        Map<TopicPartition, OffsetAndMetadata> offsets = committed(source, group);
        offsets.keySet()
                .removeIf(partition -> !flow.rules().copies(partition.topic())
                        || circling.contains(partition.topic())
                        || !online.contains(flow.rules().remote(partition)));
        Map<TopicPartition, Long> lowered = epochEnds.lower(offsets);
        offsets.keySet().retainAll(lowered.keySet());
        List<TopicPartition> remotes = offsets.keySet().stream()
                .map(partition -> flow.rules().remote(partition))
                .toList();
        var starts = target.offsets(remotes, OffsetSpec.earliest());
        var ends = target.offsets(remotes, OffsetSpec.latest());
        List<Checkpoint> checkpoints = new ArrayList<>();
        offsets.forEach((partition, offset) -> {
            TopicPartition remote = flow.rules().remote(partition);
            long upstream = requireNonNull(lowered.get(partition));
            OffsetHistory history = histories.getOrDefault(partition, new OffsetHistory(SYNCS_PER_PARTITION));
            long start = result(requireNonNull(starts.get(remote)));
            long downstream = history.resume(
                    upstream, written.get(new Key(group, remote)), start, result(requireNonNull(ends.get(remote))));
            if (history.liesBelow(upstream, start)) {
                overtaken.put(partition, upstream);
            }
            checkpoints.add(new Checkpoint(group, remote, upstream, downstream, offset.metadata()));
        });
        return checkpoints;
    }

    private void emit(Producer<byte[], byte[]> producer, List<Checkpoint> checkpoints) {
        long began = System.currentTimeMillis();
        List<Checkpoint> changed = checkpoints.stream()
                .filter(next -> !next.equals(written.get(new Key(next.consumerGroupId(), next.topicPartition()))))
                .toList();
        List<Future<RecordMetadata>> sends = new ArrayList<>();
        changed.forEach(next ->
                sends.add(producer.send(MirrorRecords.checkpoint(flow.rules().checkpointTopic(), next))));
        sends.forEach(send -> result(send));
        changed.forEach(next -> flow.metrics().checkpointed(next, System.currentTimeMillis() - began));
    }

    private void commit(String group, List<Checkpoint> checkpoints) {
        Map<TopicPartition, OffsetAndMetadata> present = committed(target, group);
        List<Checkpoint> due = new ArrayList<>();
        for (Checkpoint own : checkpoints) {
            OffsetAndMetadata offset = present.get(own.topicPartition());
            List<Long> others = siblings.of(group, own.topicPartition());
            long lowest = others.stream().reduce(own.downstreamOffset(), Math::min);
            if (offset == null
                    || offset.offset() < lowest
                    || (offset.offset() > lowest && mayLower(own, others, offset.offset()))) {
                due.add(new Checkpoint(group, own.topicPartition(), own.upstreamOffset(), lowest, own.metadata()));
            }
        }
        try {
            if (!due.isEmpty() && shares.contains(group)) {
                var starts = due.stream().collect(toMap(Checkpoint::topicPartition, Checkpoint::downstreamOffset));
                result(target.admin().alterShareGroupOffsets(group, starts).all());
            } else if (!due.isEmpty()) {
                var offsets = due.stream().collect(toMap(Checkpoint::topicPartition, Checkpoint::offsetAndMetadata));
                result(target.admin().alterConsumerGroupOffsets(group, offsets).all());
            }
            due.forEach(next -> given.put(new Key(group, next.topicPartition()), next));
        } catch (UnknownMemberIdException | GroupNotEmptyException e) {
            requireReadHere(group, due.stream().map(Checkpoint::topicPartition).collect(Collectors.toSet()));
        }
    }

    /** A group with members on the target takes no offsets. Those own the offsets of the topics that they read, and of no others. */
    private void requireReadHere(String group, Set<TopicPartition> refused) {
        Set<String> read =
                new GroupKinds(shares).topicsRead(target.admin(), Set.of(group)).getOrDefault(group, Set.of());
        Set<String> lacking = refused.stream()
                .map(TopicPartition::topic)
                .filter(topic -> !read.contains(topic))
                .collect(Collectors.toCollection(TreeSet::new));
        if (!lacking.isEmpty()) {
            throw new KafkaException(
                    "its offsets in " + GroupSync.named(lacking) + " are not copied, because it has members in "
                            + settings.target + ": stop those until this problem has gone");
        }
    }

    /**
     * Whether the group's higher offset is a flow's, and is wrong now. Another source writes the same copy, the group has gone back at
     * the source, or the target has lost the records that the offset was for.
     */
    private boolean mayLower(Checkpoint next, List<Long> others, long present) {
        Checkpoint last = given.get(new Key(next.consumerGroupId(), next.topicPartition()));
        if (last == null || last.downstreamOffset() != present) {
            return others.contains(present) || present == next.downstreamOffset();
        }
        return !others.isEmpty()
                || next.upstreamOffset() < last.upstreamOffset()
                || histories.entrySet().stream()
                        .anyMatch(history -> history.getValue().wasCutBelow(present)
                                && flow.rules().remote(history.getKey()).equals(next.topicPartition()));
    }

    /** For a share group, its start offsets. */
    private Map<TopicPartition, OffsetAndMetadata> committed(Cluster cluster, String group) {
        return new HashMap<>(GroupPositions.read(cluster.admin(), group, shares.contains(group))
                .offsets());
    }
}
