package io.ottla.actors.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import io.ottla.actors.partition.state.ReplicationRules;
import io.ottla.storage.append.AppendOrigin;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.simulated.InMemoryDisk;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A replica that could not use its log for a moment. */
class ReopenedPartitionTest {
    private static final int NODE = 1;
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final Path FOLDER = Path.of("/logs");

    private final ActorTestKit kit = ActorTestKit.create();
    private final InMemoryDisk disk = new InMemoryDisk();
    private final LogDirectory directory = LogDirectory.open(disk, FOLDER, LogDirectoryOptions.DEFAULT);
    private final AtomicInteger failures = new AtomicInteger();
    private final AtomicInteger openings = new AtomicInteger();
    private volatile boolean offlineAtFailure;

    @AfterEach
    void shutDown() {
        kit.shutdownTestKit();
    }

    @Test
    void comesBackWithItsRecordsWhenTooManyFilesWereOpenForAMoment() throws Exception {
        PartitionHandle handle = start(Uuid.randomUuid());
        lead(handle, 1);
        assertThat(append(handle)).isInstanceOf(AppendReply.Accepted.class);
        breakAtNextAppend(handle);

        await().until(() -> handle.view() != null);
        handle.tell(new Partition.Lead(Images.of(NODE, 1, 2, List.of(NODE), List.of(NODE))));
        assertThat(append(handle))
                .as("in the epoch in which it failed")
                .isEqualTo(refused(Errors.NOT_LEADER_OR_FOLLOWER));
        lead(handle, 2);

        assertThat(append(handle))
                .isInstanceOfSatisfying(
                        AppendReply.Accepted.class,
                        accepted -> assertThat(accepted.baseOffset()).isEqualTo(1));
        assertThat(failures).hasValue(1);
    }

    @Test
    void aTopicOfTheSameNameStartsThoughTheReplicaBeforeCouldNotUseItsLog() throws Exception {
        PartitionHandle old = start(Uuid.randomUuid());
        lead(old, 1);
        append(old);
        old.tell(new Partition.FailDisk(directory, new IllegalStateException("unusable")));

        CompletableFuture<Boolean> deleted = new CompletableFuture<>();
        old.tell(new Partition.Delete(false, deleted::complete));
        assertThat(deleted.get(10, TimeUnit.SECONDS)).isTrue();
        PartitionHandle renewed = start(Uuid.randomUuid());
        lead(renewed, 1);

        assertThat(append(renewed))
                .isInstanceOfSatisfying(
                        AppendReply.Accepted.class,
                        accepted -> assertThat(accepted.baseOffset()).isZero());
    }

    @Test
    void aFailedAttemptToOpenTheLogIsNotReportedAsOpened() {
        disk.refuseNextOpen();
        PartitionHandle handle = start(Uuid.randomUuid());
        await().until(() -> failures.get() == 1 && handle.view() != null);
        lead(handle, 1);

        assertThat(openings).hasValue(1);
    }

    @Test
    void aReplicaCountsAsOfflineOnlyWhileItsLogHasFailed() throws Exception {
        PartitionHandle unopened = new PartitionHandle(new TopicIdPartition(Uuid.randomUuid(), ORDERS));
        assertThat(unopened.isOffline()).as("before the log is open").isFalse();

        PartitionHandle handle = start(Uuid.randomUuid());
        lead(handle, 1);
        append(handle);
        breakAtNextAppend(handle);
        await().until(() -> failures.get() == 1 && handle.view() != null);
        lead(handle, 2);
        assertThat(offlineAtFailure).isTrue();
        assertThat(handle.isOffline()).as("after the log is reopened").isFalse();
    }

    /** The log's files are closed, as those of an idle one, and the next append finds no room for another open file. */
    private void breakAtNextAppend(PartitionHandle handle) throws Exception {
        while (directory.openFiles() > 0) {
            directory.checkpoint();
        }
        disk.refuseNextOpen();
        assertThat(append(handle)).isEqualTo(refused(Errors.KAFKA_STORAGE_ERROR));
    }

    private static AppendReply refused(Errors error) {
        return AppendReply.Refused.of(error);
    }

    private PartitionHandle start(Uuid topicId) {
        PartitionHandle handle = new PartitionHandle(new TopicIdPartition(topicId, ORDERS));
        handle.bind(kit.spawn(PartitionActor.create(
                NODE,
                handle,
                directory,
                new PartitionActor.Settings(LogConfig.DEFAULT, new ReplicationRules(1, 30_000)),
                CompletableFuture.completedFuture(true),
                new PartitionActor.DiskThreads(ForkJoinPool.commonPool(), ForkJoinPool.commonPool()),
                Replication.ALONE,
                new Events(),
                Clock.systemUTC())));
        return handle;
    }

    private static void lead(PartitionHandle handle, int epoch) {
        handle.tell(new Partition.Lead(Images.of(NODE, epoch, epoch, List.of(NODE), List.of(NODE))));
        await().until(() -> handle.leadingView() != null);
    }

    private static AppendReply append(PartitionHandle handle) throws Exception {
        MemoryRecords records = MemoryRecords.withRecords(
                Compression.NONE, new SimpleRecord(0, null, "value".getBytes(StandardCharsets.UTF_8)));
        CompletableFuture<AppendReply> reply = new CompletableFuture<>();
        handle.tell(new Partition.Append(records, (short) 1, AppendOrigin.CLIENT, -1, reply::complete));
        return reply.get(10, TimeUnit.SECONDS);
    }

    private final class Events implements PartitionEvents {
        @Override
        public void opened(PartitionHandle partition) {
            openings.incrementAndGet();
        }

        @Override
        public void diskFailed(PartitionHandle partition, Throwable cause) {
            offlineAtFailure = partition.isOffline();
            failures.incrementAndGet();
        }
    }
}
