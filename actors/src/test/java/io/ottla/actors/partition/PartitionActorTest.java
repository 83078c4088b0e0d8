package io.ottla.actors.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.storage.append.AppendOrigin;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.writeahead.WriteAheadLog;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class PartitionActorTest extends PartitionActorFixture {
    @Test
    void refusesToAppendUntilItLeads() throws Exception {
        start(LogConfig.DEFAULT, 1);

        append("a", ACKS_ALL, -1);

        assertThat(refusal()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void showsAnAppendBeforeItAnswers() throws Exception {
        start(LogConfig.DEFAULT, 1);
        lead(0, List.of(NODE));

        append("a", ACKS_ALL, -1);

        assertThat(answer())
                .isInstanceOfSatisfying(
                        AppendReply.Accepted.class,
                        accepted -> assertThat(accepted.lastOffset()).isZero());
        assertThat(view().highWatermark()).isEqualTo(1);
    }

    @Test
    void holdsAcksAllUntilTheOthersInSyncHaveItAndRefusesThemWhenItResigns() throws Exception {
        start(LogConfig.DEFAULT, 1);
        lead(0, List.of(NODE, 2));

        append("a", ACKS_LEADER, -1);
        assertThat(answer()).isInstanceOf(AppendReply.Accepted.class);
        append("b", ACKS_ALL, -1);
        handle.tell(new Partition.Follow(Images.of(2, 1, 1, List.of(NODE, 2), List.of(NODE, 2))));

        assertThat(refusal()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(view().highWatermark()).isZero();
        await().untilAtomic(resignations, org.hamcrest.Matchers.equalTo(1));
    }

    @Test
    void refusesAcksAllWhenTooFewAreInSync() throws Exception {
        start(LogConfig.DEFAULT, 2);
        handle.tell(new Partition.Lead(Images.of(NODE, 0, 0, List.of(NODE, 2), List.of(NODE))));

        append("a", ACKS_ALL, -1);

        assertThat(refusal()).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
    }

    @Test
    void refusesTheWriterOfAnotherLeaderEpoch() throws Exception {
        start(LogConfig.DEFAULT, 1);
        lead(5, List.of(NODE));

        append("a", ACKS_ALL, 4);

        assertThat(refusal()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        append("a", ACKS_ALL, 5);
        assertThat(answer()).isInstanceOf(AppendReply.Accepted.class);
    }

    @Test
    void answersAfterTheDiskHasItWhereTheTopicAsksForThat() throws Exception {
        start(LogConfig.builder().flushMessages(1).build(), 1);
        lead(0, List.of(NODE));

        for (int i = 0; i < 20; i++) {
            append("record " + i, ACKS_LEADER, -1);
        }

        for (int i = 0; i < 20; i++) {
            assertThat(answer()).isInstanceOf(AppendReply.Accepted.class);
        }
        assertThat(view().highWatermark()).isEqualTo(20);
    }

    @Test
    void oneForceServesAllAppendsThatWaitForIt() throws Exception {
        BlockingQueue<Runnable> forces = new LinkedBlockingQueue<>();
        start(LogConfig.builder().flushMessages(1).build(), 1, forces::add);
        lead(0, List.of(NODE));
        append("first", ACKS_LEADER, -1);
        Runnable first = forces.poll(10, TimeUnit.SECONDS);
        for (int i = 0; i < 20; i++) {
            append("record " + i, ACKS_LEADER, -1);
        }
        await().until(() -> view().logEndOffset() == 21);
        assertThat(forces).as("one at a time").isEmpty();
        assertThat(answers).as("nothing is on the disk").isEmpty();

        first.run();
        for (int i = 0; i < 21; i++) {
            assertThat(answer()).isInstanceOf(AppendReply.Accepted.class);
        }
        assertThat(forces).isEmpty();
    }

    @Test
    void wakesThoseWhoWaitWhenThereIsSomethingToRead() throws Exception {
        start(LogConfig.DEFAULT, 1);
        lead(0, List.of(NODE));
        Waiter waiter = new Waiter();
        handle.tell(new Partition.AwaitData(waiter, 0, false));

        append("a", ACKS_LEADER, -1);

        waiter.woken.get(10, TimeUnit.SECONDS);
    }

    @Test
    void wakesAWaiterImmediatelyIfDataIsAvailable() throws Exception {
        start(LogConfig.DEFAULT, 1);
        lead(0, List.of(NODE));
        append("a", ACKS_LEADER, -1);
        answer();
        Waiter waiter = new Waiter();

        handle.tell(new Partition.AwaitData(waiter, 0, true));

        waiter.woken.get(10, TimeUnit.SECONDS);
    }

    @Test
    void aStaleElectionChangesNothing() throws Exception {
        start(LogConfig.DEFAULT, 1);
        lead(3, List.of(NODE));

        handle.tell(new Partition.Follow(Images.of(7, 2, 2, List.of(NODE, 7), List.of(NODE, 7))));
        append("a", ACKS_ALL, 3);

        assertThat(answer()).isInstanceOf(AppendReply.Accepted.class);
        assertThat(elections).hasValue(1);
    }

    @Test
    void deletesRecordsUpToTheWatermarkAndNoFurther() throws Exception {
        start(LogConfig.DEFAULT, 1);
        lead(0, List.of(NODE));
        append("a", ACKS_ALL, -1);
        answer();

        assertThat(deleteRecords(2).error()).isEqualTo(Errors.OFFSET_OUT_OF_RANGE);
        assertThat(deleteRecords(-1).lowWatermark()).isEqualTo(1);
        assertThat(view().logStartOffset()).isEqualTo(1);
    }

    @Test
    void aFollowerTellsOfTheProducersInItsLog() throws Exception {
        start(LogConfig.DEFAULT, 1);
        handle.tell(new Partition.Follow(Images.of(2, 0, 0, List.of(NODE, 2), List.of(NODE, 2))));
        CompletableFuture<Partition.ProducersDescribed> described = new CompletableFuture<>();

        handle.tell(new Partition.DescribeProducers(described::complete));

        assertThat(described.get(10, TimeUnit.SECONDS).error()).isEqualTo(Errors.NONE);
    }

    /** Its time is asked for with each look, so that another one counts at once. */
    @Test
    void forgetsProducersThatHaveBeenSilentForTooLong() throws Exception {
        start(LogConfig.DEFAULT, 1);
        lead(0, List.of(NODE));
        MemoryRecords records = MemoryRecords.withIdempotentRecords(
                Compression.NONE, 9, (short) 0, 0, new SimpleRecord(1L, new byte[] {1}));
        handle.tell(new Partition.Append(records, ACKS_LEADER, AppendOrigin.CLIENT, -1, answers::add));
        CompletableFuture<Partition.ProducersDescribed> before = new CompletableFuture<>();
        CompletableFuture<Partition.ProducersDescribed> after = new CompletableFuture<>();

        handle.tell(new Partition.DescribeProducers(before::complete));
        handle.tell(new Partition.ExpireProducers(Long.MAX_VALUE, 1_000));
        handle.tell(new Partition.DescribeProducers(after::complete));

        assertThat(before.get(10, TimeUnit.SECONDS).producers()).hasSize(1);
        assertThat(after.get(10, TimeUnit.SECONDS).producers()).isEmpty();
    }

    @Test
    void batchesThatOutgrowTheWriteAheadLogShareAnFsyncOnAnotherThread() throws InterruptedException {
        BlockingQueue<Runnable> own = new LinkedBlockingQueue<>();
        BlockingQueue<Runnable> shared = new LinkedBlockingQueue<>();
        directory.writeAhead().start(WriteAheadLog.FILE_BYTES, Runnable::run);
        start(
                LogConfig.builder().flushMessages(1).build(),
                1,
                new PartitionActor.DiskThreads(ForkJoinPool.commonPool(), own::add, shared::add, own::add));
        lead(1, List.of(NODE));
        append("first", ACKS_LEADER, 1);
        own.take().run();
        answer();
        for (int batch = 0; batch < 5; batch++) {
            append("x".repeat(16_000), ACKS_LEADER, 1);
        }
        await().until(() -> view().logEndOffset() == 6);

        shared.take().run();

        assertThat(own).hasSize(1);
        assertThat(answers).as("acks=1 waits for the disk").isEmpty();
        own.take().run();
        for (int batch = 0; batch < 5; batch++) {
            assertThat(answer()).isInstanceOf(AppendReply.Accepted.class);
        }
    }
}
