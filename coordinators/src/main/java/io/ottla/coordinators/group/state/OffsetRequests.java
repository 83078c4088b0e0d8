package io.ottla.coordinators.group.state;

import io.ottla.coordinators.group.state.assignor.TopicsView;
import io.ottla.coordinators.runtime.state.Moment;
import io.ottla.coordinators.runtime.state.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;

/**
 * Decides what becomes of a group's committed offsets. An offset belongs to a topic id: it is not returned while another topic has the
 * name. An unknown id alone does not prove a deletion, because the metadata of this node may lag.
 */
final class OffsetRequests {
    /** For this long after a commit, an unknown topic id may belong to a new topic that this node's metadata does not have yet. */
    static final long METADATA_LAG_MS = 300_000;

    private final String groupId;
    private final GroupLimits limits;
    private final GroupOffsets offsets;
    private final Supplier<TopicsView> topics;

    /** Decides about these offsets, with the cluster's topics as they are now. */
    OffsetRequests(String groupId, GroupLimits limits, GroupOffsets offsets, Supplier<TopicsView> topics) {
        this.groupId = groupId;
        this.limits = limits;
        this.offsets = offsets;
        this.topics = topics;
    }

    Outcome commit(GroupCommand.CommitOffsets commit, GroupMembership members, Moment now) {
        Errors error = members.checkCommit(commit, now);
        if (error != Errors.NONE) {
            return Outcome.answer(commit.reply(), OffsetsAnswer.failed(error));
        }
        Outcome.Builder out = new Outcome.Builder();
        Map<TopicPartition, Errors> refused = new HashMap<>();
        for (OffsetToCommit offset : commit.offsets()) {
            Errors ofOffset = offset.metadata().length() > limits.maxOffsetMetadataChars()
                    ? Errors.OFFSET_METADATA_TOO_LARGE
                    : members.checkOffset(commit, offset);
            if (ofOffset != Errors.NONE) {
                refused.put(offset.partition(), ofOffset);
            } else if (!members.isObsolete(commit, offset)) {
                out.write(record(commit, offset, now.wallMs()));
            }
        }
        out.answer(commit.reply(), new OffsetsAnswer(Errors.NONE, refused), OffsetsAnswer::failed);
        return out.build();
    }

    private GroupRecord record(GroupCommand.CommitOffsets commit, OffsetToCommit offset, long nowWallMs) {
        CommittedOffset committed = committed(offset, nowWallMs);
        return commit.producer()
                .<GroupRecord>map(
                        producer -> new GroupRecord.OffsetPending(groupId, offset.partition(), committed, producer))
                .orElseGet(() -> new GroupRecord.OffsetCommitted(groupId, offset.partition(), committed));
    }

    private static CommittedOffset committed(OffsetToCommit offset, long nowWallMs) {
        return new CommittedOffset(
                offset.offset(),
                offset.leaderEpoch(),
                offset.metadata(),
                nowWallMs,
                offset.retentionMs() < 0 ? CommittedOffset.NEVER : nowWallMs + offset.retentionMs(),
                offset.topicId());
    }

    Outcome fetch(GroupCommand.FetchOffsets fetch, GroupMembership members) {
        Errors error = members.checkFetch(fetch);
        if (error != Errors.NONE) {
            return Outcome.answer(fetch.reply(), FetchedOffsets.failed(error));
        }
        Set<TopicPartition> unstable = fetch.stable() ? offsets.unstable(fetch.partitions()) : Set.of();
        return Outcome.answer(fetch.reply(), new FetchedOffsets(Errors.NONE, find(fetch.partitions()), unstable));
    }

    /** The offsets whose retention is not over. */
    Outcome fetchInUse(GroupCommand.FetchOffsetsInUse fetch, GroupMembership members, Moment now) {
        OffsetRetention retention = new OffsetRetention(members, limits.offsetsRetentionMs());
        Map<TopicPartition, CommittedOffset> found = find(Optional.empty());
        found.entrySet().removeIf(one -> retention.isOver(one.getKey().topic(), one.getValue(), now.expiryMs()));
        return Outcome.answer(fetch.reply(), new FetchedOffsets(Errors.NONE, found));
    }

    private Map<TopicPartition, CommittedOffset> find(Optional<List<TopicPartition>> partitions) {
        TopicsView now = topics.get();
        return offsets.find(
                partitions,
                (partition, offset) -> !hasUnknownTopicId(offset, now)
                        || now.topic(partition.topic()).isEmpty());
    }

    Outcome delete(GroupCommand.DeleteOffsets delete, GroupMembership members) {
        Errors error = members.checkDeleteOffsets();
        if (error != Errors.NONE) {
            return Outcome.answer(delete.reply(), OffsetsAnswer.failed(error));
        }
        Outcome.Builder out = new Outcome.Builder();
        Map<TopicPartition, Errors> refused = new HashMap<>();
        Set<TopicPartition> known = offsets.partitions();
        for (TopicPartition partition : delete.partitions()) {
            if (members.hasMembers() && members.isSubscribedTo(partition.topic())) {
                refused.put(partition, Errors.GROUP_SUBSCRIBED_TO_TOPIC);
            } else if (known.contains(partition)) {
                forget(partition, out);
            }
        }
        out.answer(delete.reply(), new OffsetsAnswer(Errors.NONE, refused), OffsetsAnswer::failed);
        return out.build();
    }

    Outcome deleteGroup(GroupCommand.Delete delete, GroupMembership members) {
        Outcome.Builder out = new Outcome.Builder();
        offsets.partitions().forEach(partition -> forget(partition, out));
        members.forget(out);
        out.answer(delete.reply(), Errors.NONE, error -> error);
        return out.build();
    }

    /** Forgets what nobody needs any more, and an empty group with the last of it. */
    Outcome expire(GroupMembership members, boolean empty, OlderOffsets older, Moment now) {
        OffsetRetention retention = new OffsetRetention(members, limits.offsetsRetentionMs());
        TopicsView present = topics.get();
        Set<TopicPartition> unstable = offsets.unstable(Optional.empty());
        List<TopicPartition> expired = offsets.which((partition, offset) ->
                (hasUnknownTopicId(offset, present) && now.wallMs() - offset.commitTimestampMs() >= METADATA_LAG_MS)
                        || (!unstable.contains(partition)
                                && retention.isOver(partition.topic(), offset, now.expiryMs())
                                && !OffsetRetention.outlasts(partition, offset, present, older)));
        Outcome.Builder out = new Outcome.Builder();
        expired.forEach(partition -> forget(partition, out));
        if (empty && expired.size() == offsets.partitions().size()) {
            members.forget(out);
        }
        return out.build();
    }

    /** Forgets offsets of topics that were deleted, but not those of topics that have got their names since. */
    Outcome forgetTopics(Set<String> deleted) {
        TopicsView present = topics.get();
        List<TopicPartition> gone = offsets.which((partition, offset) -> deleted.contains(partition.topic())
                && (isWithoutTopicId(offset) || hasUnknownTopicId(offset, present)));
        Outcome.Builder out = new Outcome.Builder();
        gone.forEach(partition -> forget(partition, out));
        return out.build();
    }

    /** Forgets the committed offset and those of open transactions. Any number of these may be due, more than fit into one batch. */
    private void forget(TopicPartition partition, Outcome.Builder out) {
        out.writeSeparately(new GroupRecord.OffsetForgotten(groupId, partition));
    }

    private static boolean hasUnknownTopicId(CommittedOffset offset, TopicsView topics) {
        return !isWithoutTopicId(offset) && topics.topic(offset.topicId()).isEmpty();
    }

    /** Records of older brokers, and those with an expiry of their own, do not have it. */
    private static boolean isWithoutTopicId(CommittedOffset offset) {
        return offset.topicId().equals(Uuid.ZERO_UUID);
    }
}
