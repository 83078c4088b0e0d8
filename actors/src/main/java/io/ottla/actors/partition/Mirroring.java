package io.ottla.actors.partition;

import io.ottla.actors.metadata.MirrorImage;
import io.ottla.actors.metadata.MirrorImage.State;
import io.ottla.actors.metadata.MirroredPartition.Trouble;
import io.ottla.actors.partition.state.mirror.MirrorLeader;
import io.ottla.storage.append.AppendOrigin;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader of a mirrored partition during one leader epoch. It follows a leader in another cluster and leads the
 * local replicas. {@link MirrorLeader} makes the decisions.
 */
final class Mirroring extends LeaderRole {
    private static final Logger LOG = LoggerFactory.getLogger(Mirroring.class);

    private final MirrorLeader mirror;
    private final String refusal;
    private final Optional<SourceFeed> feed;

    private Mirroring(Replica replica, ReplicaLog log, Partition.Lead lead, MirrorLeader mirror) {
        super(replica, log, lead);
        MirrorImage image = lead.mirror().orElseThrow();
        this.mirror = mirror;
        this.refusal = image.writeRefusal(replica.handle().id().topic()).orElseThrow();
        this.feed = image.state() == State.MIRRORING
                ? Optional.of(replica.replication().sources().open(image, replica.handle()))
                : Optional.empty();
    }

    /** Applies a pending cut before the leadership begins (safety rule L5). */
    static Mirroring begin(Replica replica, ReplicaLog log, Partition.Lead lead) {
        TopicIdPartition id = replica.handle().id();
        long endBefore = log.view().logEndOffset();
        MirrorLeader mirror = new MirrorLeader(
                log,
                id.topicId(),
                lead.partition(),
                lead.mirror().orElseThrow(),
                replica.handle().lastMirrorProgress());
        long end = log.view().logEndOffset();
        if (end != endBefore && endBefore > 0) {
            LOG.warn("{}: aligned the mirror with its source: end offset was {}, is now {}", id, endBefore, end);
        }
        replica.host().tell(new Retry());
        return new Mirroring(replica, log, lead, mirror);
    }

    @Override
    Role handle(Partition.Command command) {
        return switch (command) {
            case Partition.FromSource from -> onFromSource(from);
            case Partition.FollowerFetched fetched -> onFollowerFetched(fetched);
            case Partition.Append append -> onAppend(append);
            default -> onLeaderCommand(command);
        };
    }

    private Role onFromSource(Partition.FromSource from) {
        if (!feed.equals(Optional.of(from.feed()))) {
            return this;
        }
        return step(() -> {
            Optional<Trouble.Kind> before = mirror.trouble().map(Trouble::kind);
            mirror.answered(from.answer(), from.followsCuts(), replica.nowMs());
            from.feed().release();
            leadership.logChanged();
            // The link logs a lost source once for all its partitions.
            mirror.trouble()
                    .filter(now -> now.kind() != Trouble.Kind.SOURCE_LOST && !before.equals(Optional.of(now.kind())))
                    .ifPresent(now -> LOG.warn(
                            "{}: the mirror is {}. {}", replica.handle().id(), now.kind(), now.reason()));
        });
    }

    private Role onFollowerFetched(Partition.FollowerFetched fetched) {
        if (fetched.leaderEpoch() == leadership.leaderEpoch()) {
            mirror.followerFetched(fetched.fetch().replica());
        }
        return step(() -> leadership.fetched(fetched));
    }

    /**
     * A marker belongs to a local transaction from before the topic was reversed. The source ends that transaction in
     * this log, so the marker is dropped. A refusal would make its coordinator retry forever.
     */
    private Role onAppend(Partition.Append append) {
        AppendReply reply = append.origin() == AppendOrigin.CLIENT
                ? readOnly(refusal)
                : new AppendReply.Accepted(-1, -1, -1, log.view().logStartOffset());
        append.reply().complete(reply);
        return this;
    }

    @Override
    boolean continuesInEpochOf(Partition.Lead lead) {
        return false;
    }

    @Override
    void decided(Partition.Lead lead) {
        mirror.decided(lead.partition(), lead.mirror().orElseThrow());
    }

    @Override
    void advance() {
        if (log.flushes().awaitsCut()) {
            // The cut must be fsynced before it is reported as done (safety rule L5). The end of that fsync calls this
            // method again.
            return;
        }
        long nowMs = replica.nowMs();
        long endBefore = log.view().logEndOffset();
        mirror.advance(nowMs);
        if (log.view().logEndOffset() != endBefore) {
            leadership.logChanged();
            mirror.advance(nowMs);
            leadership.logChanged();
        }
        mirror.nextFetch(nowMs).ifPresent(from -> feed.orElseThrow().fetch(from));
        mirror.nextReport(nowMs).ifPresent(replica.replication().reports());
        replica.handle().setMirrorProgress(mirror.progress());
        if (mirror.needsTimer()) {
            advanceLater();
        }
    }

    @Override
    public void resign(Errors why) {
        feed.ifPresent(SourceFeed::close);
        replica.handle().setMirrorProgress(null);
        leadership.resign(why);
    }
}
