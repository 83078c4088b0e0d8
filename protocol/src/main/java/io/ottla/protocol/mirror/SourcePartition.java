package io.ottla.protocol.mirror;

import io.ottla.actors.metadata.MirroredPartition.Trouble;
import io.ottla.actors.partition.state.FetchFrom;
import io.ottla.actors.partition.state.mirror.SourceAnswer;
import io.ottla.actors.partition.state.mirror.SourceAnswer.Problem;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** A mirrored partition as its link sees it. Only the link's thread uses its state. */
final class SourcePartition {
    /** An election at the source must not show as a lost source. */
    private static final long LOST_AFTER_MS = 3_000;

    /** An idle partition gets an empty answer this often, so that it knows that it is up to date. */
    private static final long HEARTBEAT_MS = 2_000;

    /** After a break of this length, and this often during a backlog or for a compacted topic, the source's settings are read again. */
    private static final long SETTINGS_MS = 10_000;

    /** The request that the partition needs next, most urgent first. */
    enum Need {
        EPOCH_END,
        OFFSETS,
        RECORDS
    }

    final TopicPartition name;
    final Uuid sourceTopicId;
    private final BiConsumer<SourceAnswer, Boolean> receiver;

    FetchFrom position = new FetchFrom(0, -1, 0);
    Need need = Need.RECORDS;
    int leaderEpoch = -1;

    /** It was part of an unusable response, and is fetched alone until it gets an answer. */
    boolean isolated;

    /** The connection to its leader; null while the leader is unknown. */
    @Nullable
    SourceLane lane;

    /** How long the source keeps a tombstone; empty if it does not compact. */
    OptionalLong tombstonesMs = OptionalLong.empty();

    /** Whether the source has told that it does not compact. */
    boolean keepsAll;

    OptionalLong settingsReadAtMs = OptionalLong.empty();

    private long sourceEnd;
    private OptionalLong failingSinceMs = OptionalLong.empty();
    private OptionalLong answeredAtMs = OptionalLong.empty();
    private SourceNetwork.@Nullable Response held;

    /** The receiver gets each answer with the link's {@code ottla.mirror.follow.cuts}. */
    SourcePartition(TopicPartition name, Uuid sourceTopicId, BiConsumer<SourceAnswer, Boolean> receiver) {
        this.name = name;
        this.sourceTopicId = sourceTopicId;
        this.receiver = receiver;
    }

    boolean wasAnswered() {
        return answeredAtMs.isPresent();
    }

    boolean needsHeartbeat(long nowMs) {
        return answeredAtMs.isEmpty() || nowMs - answeredAtMs.getAsLong() >= HEARTBEAT_MS;
    }

    /** Whether the source may have compacted unread records, or stopped compacting, by settings that are not known here (safety rule L12). */
    boolean needsSettings(long nowMs) {
        boolean keepsUp = sourceEnd <= position.offset() && isRecent(answeredAtMs, nowMs);
        return settingsReadAtMs.isEmpty()
                || !((keepsUp && tombstonesMs.isEmpty()) || isRecent(settingsReadAtMs, nowMs));
    }

    private static boolean isRecent(OptionalLong atMs, long nowMs) {
        return atMs.isPresent() && nowMs - atMs.getAsLong() < SETTINGS_MS;
    }

    void answer(SourceAnswer answer, SourceContext context) {
        if (answer instanceof SourceAnswer.Batches batches) {
            sourceEnd = batches.highWatermark();
        }
        failingSinceMs = OptionalLong.empty();
        answeredAtMs = OptionalLong.of(context.nowMs());
        receiver.accept(answer, context.settings().followsCuts());
    }

    /** Returns whether the problem was given as the answer. Otherwise the link must retry. */
    boolean fail(Problem problem, long nowMs) {
        long sinceMs = failingSinceMs.orElse(nowMs);
        failingSinceMs = OptionalLong.of(sinceMs);
        answeredAtMs = OptionalLong.empty();
        boolean lasting = problem.kind() != Trouble.Kind.SOURCE_LOST || nowMs - sinceMs >= LOST_AFTER_MS;
        if (lasting) {
            receiver.accept(problem, false);
        }
        return lasting;
    }

    /** Keeps the response's memory until {@link #release}. */
    void hold(SourceNetwork.Response response) {
        release();
        response.retain().run();
        held = response;
    }

    void release() {
        if (held != null) {
            held.release().run();
            held = null;
        }
    }
}
