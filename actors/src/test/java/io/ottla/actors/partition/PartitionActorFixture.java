package io.ottla.actors.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import io.ottla.actors.partition.readers.DataWaiter;
import io.ottla.actors.partition.state.ReplicationRules;
import io.ottla.storage.LogView;
import io.ottla.storage.append.AppendOrigin;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.Disk;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingQueue;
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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** One partition actor on a real log directory. */
abstract class PartitionActorFixture {
    static final int NODE = 1;
    static final short ACKS_ALL = -1;
    static final short ACKS_LEADER = 1;

    @TempDir
    Path folder;

    final ActorTestKit kit = ActorTestKit.create();
    final BlockingQueue<AppendReply> answers = new LinkedBlockingQueue<>();
    final AtomicInteger elections = new AtomicInteger();
    final AtomicInteger resignations = new AtomicInteger();
    final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    final PartitionHandle handle =
            new PartitionHandle(new TopicIdPartition(Uuid.randomUuid(), new TopicPartition("orders", 0)));
    LogDirectory directory;

    @BeforeEach
    void openDirectory() {
        directory = LogDirectory.open(Disk.real(), folder, LogDirectoryOptions.DEFAULT);
    }

    @AfterEach
    void shutDown() {
        kit.shutdownTestKit();
        directory.close();
        assertThat(failures).as("failures that no test expects").isEmpty();
    }

    void start(LogConfig config, int minInSyncReplicas) {
        start(config, minInSyncReplicas, ForkJoinPool.commonPool());
    }

    void start(LogConfig config, int minInSyncReplicas, Executor flushes) {
        start(config, minInSyncReplicas, new PartitionActor.DiskThreads(ForkJoinPool.commonPool(), flushes));
    }

    void start(LogConfig config, int minInSyncReplicas, PartitionActor.DiskThreads threads) {
        handle.bind(kit.spawn(PartitionActor.create(
                NODE,
                handle,
                directory,
                new PartitionActor.Settings(config, new ReplicationRules(minInSyncReplicas, 30_000)),
                CompletableFuture.completedFuture(true),
                threads,
                Replication.ALONE,
                new Events(),
                Clock.systemUTC())));
    }

    void lead(int epoch, List<Integer> isr) {
        handle.tell(new Partition.Lead(Images.of(NODE, epoch, epoch, isr, isr)));
        await().until(() -> handle.leadingView() != null);
    }

    void append(String text, short acks, int epoch) {
        MemoryRecords records =
                MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(text.getBytes(StandardCharsets.UTF_8)));
        handle.tell(new Partition.Append(records, acks, AppendOrigin.CLIENT, epoch, answers::add));
    }

    Partition.RecordsDeleted deleteRecords(long before) throws Exception {
        CompletableFuture<Partition.RecordsDeleted> deleted = new CompletableFuture<>();
        handle.tell(new Partition.DeleteRecords(before, Duration.ofSeconds(30), deleted::complete));
        return deleted.get(10, TimeUnit.SECONDS);
    }

    AppendReply answer() throws InterruptedException {
        AppendReply answer = answers.poll(10, TimeUnit.SECONDS);
        assertThat(answer).as("an answer").isNotNull();
        return answer;
    }

    Errors refusal() throws InterruptedException {
        return ((AppendReply.Refused) answer()).error();
    }

    LogView view() {
        return handle.view().log();
    }

    static final class Waiter implements DataWaiter {
        final CompletableFuture<Boolean> woken = new CompletableFuture<>();

        @Override
        public void wake() {
            woken.complete(true);
        }

        @Override
        public boolean finished() {
            return woken.isDone();
        }
    }

    private final class Events implements PartitionEvents {
        @Override
        public void leading(PartitionHandle partition, int leaderEpoch) {
            elections.incrementAndGet();
        }

        @Override
        public void resigned(PartitionHandle partition) {
            resignations.incrementAndGet();
        }

        @Override
        public void opened(PartitionHandle partition) {}

        @Override
        public void diskFailed(PartitionHandle partition, Throwable cause) {
            failures.add(cause);
        }
    }
}
