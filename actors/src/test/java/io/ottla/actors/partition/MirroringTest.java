package io.ottla.actors.partition;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import io.ottla.actors.metadata.MirrorImage;
import io.ottla.actors.metadata.MirrorImage.State;
import io.ottla.actors.metadata.MirroredPartition;
import io.ottla.actors.metadata.MirroredPartition.End;
import io.ottla.actors.partition.state.FetchFrom;
import io.ottla.actors.partition.state.ReplicationRules;
import io.ottla.actors.partition.state.mirror.SourceAnswer;
import io.ottla.storage.append.AppendOrigin;
import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.simulated.InMemoryDisk;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The partition actor in the roles of a link, as the only replica. */
class MirroringTest {
    private static final long NOW = 1_700_000_000_000L;

    private final ActorTestKit kit = ActorTestKit.create();
    private final BlockingQueue<SourceFeed> fetches = new LinkedBlockingQueue<>();
    private final BlockingQueue<End> ends = new LinkedBlockingQueue<>();
    private final PartitionHandle handle = new PartitionHandle(new TopicIdPartition(new Uuid(1, 2), 0, "orders"));
    private int partitionEpoch;

    @BeforeEach
    void start() {
        Replication replication = new Replication(
                LeaderFeeds.NONE,
                IsrProposals.NONE,
                Replication.ALONE.brokers(),
                (mirror, partition) -> new Feed(),
                report -> report.change()
                        .state()
                        .end()
                        .or(report.change().state().frozen()::end)
                        .ifPresent(ends::add),
                Tiering.NONE);
        handle.bind(kit.spawn(PartitionActor.create(
                1,
                handle,
                LogDirectory.open(new InMemoryDisk(), Path.of("/logs"), LogDirectoryOptions.DEFAULT),
                new PartitionActor.Settings(LogConfig.DEFAULT, new ReplicationRules(1, 30_000)),
                CompletableFuture.completedFuture(true),
                new PartitionActor.DiskThreads(Runnable::run, Runnable::run),
                replication,
                new PartitionEvents() {},
                Clock.fixed(Instant.ofEpochMilli(NOW), ZoneOffset.UTC))));
    }

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void refusesClientsUntilTheFailoverHasAbortedOpenTransactions() throws Exception {
        lead(10, State.MIRRORING);
        SourceFeed feed = next(fetches);
        copyTransactional(feed, 0);
        assertThat(((AppendReply.Refused) produce()).message()).contains("link 'east'");
        assertThat(deleteRecords()).isEqualTo(Errors.POLICY_VIOLATION);
        assertThat(handle.view().log().latestEpoch()).hasValue(3);
        assertThat(handle.view().electedAtOffset()).isZero();

        lead(65_536, State.CLOSING);
        copyTransactional(feed, 1);
        assertThat(next(ends)).isEqualTo(new End(1, 0, 3, 65_536, List.of("7:0")));
        assertThat(produce()).isInstanceOf(AppendReply.Refused.class);

        lead(65_537, State.WRITABLE);
        assertThat(((AppendReply.Accepted) produce()).baseOffset()).isEqualTo(2);
        assertThat(handle.view().log().lastStableOffset()).isEqualTo(3);
    }

    @Test
    void recognizesABatchThatItsProducerRepeatsAfterTheFailover() throws Exception {
        lead(10, State.MIRRORING);
        MemoryRecords unanswered = idempotent(0);
        BatchHeader.assign(unanswered.buffer(), 0, 0, 3);
        handle.tell(new Partition.FromSource(next(fetches), new SourceAnswer.Batches(unanswered, 0, 1, 3), false));
        lead(65_536, State.CLOSING);
        assertThat(next(ends).offset()).isEqualTo(1);
        lead(65_537, State.WRITABLE);
        assertThat(((AppendReply.Accepted) produce(idempotent(0))).baseOffset()).isZero();
        assertThat(((AppendReply.Accepted) produce(idempotent(1))).baseOffset()).isEqualTo(1);
    }

    @Test
    void aFrozenLeaderRefusesClientsAndReportsItsEnd() throws Exception {
        lead(0, State.WRITABLE);
        assertThat(produce()).isInstanceOf(AppendReply.Accepted.class);

        lead(0, State.FREEZING);
        assertThat(((AppendReply.Refused) produce()).error()).isEqualTo(Errors.POLICY_VIOLATION);
        assertThat(deleteRecords()).isEqualTo(Errors.POLICY_VIOLATION);
        assertThat(next(ends).offset()).isEqualTo(1);

        lead(0, State.WRITABLE);
        assertThat(produce()).isInstanceOf(AppendReply.Accepted.class);
    }

    private void lead(int epoch, State state) {
        MirrorImage mirror =
                new MirrorImage("east", Uuid.ZERO_UUID, state, List.of(MirroredPartition.NEW.closingIn(epoch)));
        handle.tell(
                new Partition.Lead(Images.of(1, epoch, partitionEpoch++, List.of(1), List.of(1)), Optional.of(mirror)));
    }

    private void copyTransactional(SourceFeed feed, int offset) {
        MemoryRecords batch = MemoryRecords.withTransactionalRecords(
                Compression.NONE, 7L, (short) 0, offset, new SimpleRecord(NOW, new byte[1]));
        BatchHeader.assign(batch.buffer(), 0, offset, 3);
        handle.tell(new Partition.FromSource(feed, new SourceAnswer.Batches(batch, 0, offset + 1L, 3), false));
    }

    private static MemoryRecords idempotent(int sequence) {
        return MemoryRecords.withIdempotentRecords(
                Compression.NONE, 7L, (short) 0, sequence, new SimpleRecord(NOW, new byte[1]));
    }

    private AppendReply produce() throws InterruptedException {
        return produce(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(NOW, new byte[1])));
    }

    private AppendReply produce(MemoryRecords batch) throws InterruptedException {
        BlockingQueue<AppendReply> replies = new LinkedBlockingQueue<>();
        handle.tell(new Partition.Append(batch, (short) -1, AppendOrigin.CLIENT, -1, replies::add));
        return next(replies);
    }

    private Errors deleteRecords() throws InterruptedException {
        BlockingQueue<Partition.RecordsDeleted> replies = new LinkedBlockingQueue<>();
        handle.tell(new Partition.DeleteRecords(-1, Duration.ofMinutes(1), replies::add));
        return next(replies).error();
    }

    private static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
        return Objects.requireNonNull(queue.poll(1, TimeUnit.MINUTES), "nothing arrived");
    }

    private final class Feed implements SourceFeed {
        @Override
        public void fetch(FetchFrom from) {
            fetches.add(this);
        }

        @Override
        public void release() {}

        @Override
        public void close() {}
    }
}
