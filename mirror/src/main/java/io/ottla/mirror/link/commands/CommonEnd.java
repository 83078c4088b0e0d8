package io.ottla.mirror.link.commands;

import io.ottla.mirror.link.admin.MirrorTopic;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Where the common records of a partition and its copy in the other cluster end.
 *
 * @param stable the other cluster may have aborted records from this offset on
 * @param epoch the leader epoch of the last common record
 * @param syncedAtMs neither cluster had written records of its own at this time; 0 if unknown
 */
record CommonEnd(long offset, long stable, Optional<Integer> epoch, long syncedAtMs) {
    /** If the local topic was a mirror of the other one too, the later failover counts. */
    static CommonEnd of(TopicPartition partition, MirrorTopic there, Optional<MirrorTopic> here) {
        CommonEnd theirs = stored(partition, there, "stable.offset");
        if (here.isEmpty()) {
            return theirs;
        }
        CommonEnd own = stored(partition, here.get(), "end.offset");
        long lead = here.get().number(partition, "failover.epoch").orElse(-1L)
                - there.number(partition, "failover.epoch").orElse(-1L);
        return lead > 0 || (lead == 0 && own.offset() < theirs.offset()) ? own : theirs;
    }

    /** A partition that was added after the failover has no common records. */
    private static CommonEnd stored(TopicPartition partition, MirrorTopic topic, String stableField) {
        return new CommonEnd(
                topic.number(partition, "end.offset").orElse(0L),
                topic.number(partition, stableField).orElse(0L),
                topic.number(partition, "end.epoch").map(Long::intValue),
                topic.number(partition, "synced.at.ms").orElse(0L));
    }

    /** An earlier end if the local log has lost records since they were copied. The consumer must not reset offsets. */
    CommonEnd checked(TopicPartition partition, Consumer<byte[], byte[]> local) {
        local.assign(List.of(partition));
        // A consumer validates a position's epoch only if it already knows the leader.
        local.endOffsets(List.of(partition));
        local.seek(partition, new OffsetAndMetadata(offset, epoch, ""));
        try {
            local.position(partition);
            return this;
        } catch (LogTruncationException e) {
            OffsetAndMetadata diverged = e.divergentOffsets().get(partition);
            long common = diverged == null ? 0 : diverged.offset();
            return new CommonEnd(common, Math.min(stable, common), Optional.empty(), 0);
        }
    }
}
