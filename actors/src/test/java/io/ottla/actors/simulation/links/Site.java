package io.ottla.actors.simulation.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.controller.Controller.MirrorReport;
import io.ottla.actors.controller.state.LinkedCluster;
import io.ottla.actors.marker.MarkerBatch;
import io.ottla.actors.marker.TransactionEnd;
import io.ottla.actors.marker.TransactionalProducer;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.partition.state.FetchFrom;
import io.ottla.actors.partition.state.FollowerLogView;
import io.ottla.actors.partition.state.FollowerState;
import io.ottla.actors.partition.state.mirror.MirrorLeader;
import io.ottla.actors.partition.state.mirror.MirrorProgress;
import io.ottla.actors.partition.state.mirror.SourceAnswer;
import io.ottla.storage.append.AppendContext;
import io.ottla.storage.append.AppendResult;
import io.ottla.storage.config.CleanupPolicy;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.producer.ProducerStateSummary;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/** A simulated cluster with one partition on two brokers, both always in the ISR. Each method is one step. */
final class Site {
    final LinkedCluster controller;
    final List<MemoryLog> logs;

    /** The reports on their way to the controller. */
    final List<MirrorReport> reports = new ArrayList<>();

    private PartitionImage seen;
    private @Nullable MirrorLeader mirror;
    private @Nullable FetchFrom fetch;
    private long nowMs = MemoryLog.NOW;

    Site(LinkedCluster controller, LogConfig config, BrokenRule broken) {
        this.controller = controller;
        this.logs = new ArrayList<>(List.of(MemoryLog.open(config, broken), MemoryLog.open(config, broken)));
        this.seen = controller.partition();
        beginEpoch(false);
    }

    MemoryLog leader() {
        return logs.get(seen.leader() - 1);
    }

    int leaderEpoch() {
        return seen.leaderEpoch();
    }

    boolean isCompacted() {
        return leader().config().isCompacted();
    }

    /** Changes the topic's policy. No cleaner runs. */
    void setCompacted(boolean compacted) {
        Set<CleanupPolicy> policy = Set.of(compacted ? CleanupPolicy.COMPACT : CleanupPolicy.DELETE);
        logs.forEach(log -> log.log()
                .updateConfig(log.config().toBuilder().cleanupPolicy(policy).build()));
    }

    /** The fetch that waits for the source. */
    Optional<FetchFrom> fetch() {
        return Optional.ofNullable(fetch);
    }

    void applyMetadata() {
        PartitionImage before = seen;
        seen = controller.partition();
        if (seen.leaderEpoch() != before.leaderEpoch()) {
            beginEpoch(seen.leader() == before.leader());
        } else if (mirror != null && seen.partitionEpoch() != before.partitionEpoch()) {
            mirror.decided(seen, controller.mirror());
        }
    }

    MirrorProgress progress() {
        return Objects.requireNonNull(mirror).progress();
    }

    long nowMs() {
        return nowMs;
    }

    private void beginEpoch(boolean sameLeader) {
        Optional<MirrorProgress> last =
                Optional.ofNullable(sameLeader ? mirror : null).map(MirrorLeader::progress);
        fetch = null;
        mirror = null;
        if (controller.topic().mirrorState().mirrored()) {
            mirror = new MirrorLeader(leader(), controller.topic().id(), seen, controller.mirror(), last);
        } else {
            leader().startLeaderEpoch(seen.leaderEpoch());
        }
    }

    void advance(long elapsedMs) {
        nowMs += elapsedMs;
        if (mirror != null) {
            mirror.advance(nowMs);
            fetch = mirror.nextFetch(nowMs).orElse(fetch);
            mirror.nextReport(nowMs).ifPresent(reports::add);
        }
    }

    void answer(SourceAnswer answer, boolean followsCuts) {
        fetch = null;
        if (mirror != null) {
            mirror.answered(answer, followsCuts, nowMs);
        }
    }

    void replicate() {
        int id = 3 - seen.leader();
        MemoryLog follower = logs.get(id - 1);
        FollowerLogView own = new FollowerLogView(follower.view());
        SourceAnswer answer =
                leader().serve(own.fetchFrom(), leaderEpoch(), leader().view().logEndOffset());
        if (answer instanceof SourceAnswer.Batches batches) {
            leader().updateHighWatermark(own.endOffset());
            if (mirror != null) {
                mirror.followerFetched(id);
            }
            follower.log().appendAsFollower(batches.records(), leaderEpoch(), MemoryLog.NOW);
            follower.updateHighWatermark(leader().view().highWatermark());
            follower.advanceLogStart(batches.logStartOffset());
        } else if (answer instanceof SourceAnswer.Diverging diverging) {
            heal(follower, FollowerState.onDivergence(own, diverging.end()));
        } else if (answer instanceof SourceAnswer.OutOfRange range) {
            heal(follower, FollowerState.onOutOfRange(own, range.logStartOffset(), range.highWatermark()));
        }
    }

    private static void heal(MemoryLog log, FollowerState.Remedy remedy) {
        if (remedy instanceof FollowerState.Remedy.CutTo cut) {
            log.truncateTo(cut.offset());
        } else if (remedy instanceof FollowerState.Remedy.RestartAt restart) {
            log.restartAt(restart.offset());
        }
    }

    /** Takes every local step once, without faults. */
    void run() {
        applyMetadata();
        replicate();
        advance(250);
        reports.forEach(controller::report);
        reports.clear();
    }

    /** Writes a record with this number, which is also the id of its transaction's producer. */
    void produce(long number, boolean transactional) {
        if (mirror == null) {
            byte[] text = Long.toString(number).getBytes(StandardCharsets.UTF_8);
            SimpleRecord record = new SimpleRecord(MemoryLog.NOW, text, text);
            MemoryRecords batch = transactional
                    ? MemoryRecords.withTransactionalRecords(Compression.NONE, number, (short) 0, 0, record)
                    : MemoryRecords.withRecords(Compression.NONE, record);
            assertThat(leader().log().appendAsLeader(batch, AppendContext.client(leaderEpoch(), MemoryLog.NOW)))
                    .isInstanceOf(AppendResult.Appended.class);
        }
    }

    void commitTransaction() {
        List<ProducerStateSummary> open = leader().openTransactions();
        if (mirror == null && !open.isEmpty()) {
            TransactionalProducer producer =
                    new TransactionalProducer(open.get(0).producerId(), (short) 0);
            leader().appendMarker(MarkerBatch.of(new TransactionEnd(producer, 0, true, false), nowMs), leaderEpoch());
        }
    }

    /** An unclean election that loses the last records. */
    void loseRecords(int count) {
        long end = Math.max(0, leader().view().highWatermark() - count);
        logs.forEach(log -> log.truncateTo(end));
        controller.moveLeader();
        applyMetadata();
    }

    /** The leader loses power. The other broker takes over, and the old leader catches up before it counts as in sync. */
    void losePower(Random random) {
        applyMetadata();
        int index = seen.leader() - 1;
        logs.set(index, leader().afterPowerLoss(random));
        controller.moveLeader();
        applyMetadata();
        for (int round = 0; round < 200 && !logs.get(index).batches().equals(leader().batches()); round++) {
            replicate();
        }
    }
}
