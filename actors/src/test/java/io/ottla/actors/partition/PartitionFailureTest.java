package io.ottla.actors.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.actors.partition.readers.DataWaiter;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.disk.StorageException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** A partition that closes, is deleted or fails still answers every request. */
class PartitionFailureTest extends PartitionActorFixture {
    @Test
    void closesItsLogSoThatItCanBeOpenedAgain() throws Exception {
        start(LogConfig.DEFAULT, 1);
        lead(0, List.of(NODE));
        append("a", ACKS_ALL, -1);
        answer();

        CompletableFuture<Boolean> closed = new CompletableFuture<>();
        handle.tell(new Partition.Close(closed::complete));
        assertThat(closed.get(10, TimeUnit.SECONDS)).isTrue();
        assertThat(handle.view()).isNull();

        start(LogConfig.DEFAULT, 1);
        lead(1, List.of(NODE));
        assertThat(view().logEndOffset()).isEqualTo(1);
    }

    @Test
    void answersAlsoWhenItCannotCloseItsLog() throws Exception {
        start(LogConfig.DEFAULT, 1);
        lead(0, List.of(NODE));
        append("a", ACKS_ALL, -1);
        answer();
        Files.move(folder.resolve("orders-0"), folder.resolve("elsewhere"));

        CompletableFuture<Boolean> closed = new CompletableFuture<>();
        handle.tell(new Partition.Close(closed::complete));

        assertThat(closed.get(10, TimeUnit.SECONDS)).isFalse();
        assertThat(failures.remove()).isInstanceOf(StorageException.class);
    }

    @Test
    void refusesWhatWasSentToADeletedPartitionBeforeItsSenderKnew() throws Exception {
        start(LogConfig.DEFAULT, 1);
        lead(0, List.of(NODE));

        CompletableFuture<Boolean> deleted = new CompletableFuture<>();
        handle.tell(new Partition.Delete(false, deleted::complete));
        append("late", ACKS_ALL, -1);

        assertThat(refusal()).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(deleted.get(10, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void failedLeaderRetractsItsViewAndReleasesWaiters() throws Exception {
        start(LogConfig.DEFAULT, 1);
        lead(0, List.of(NODE, 2));
        Waiter waiter = new Waiter();
        append("waits for the other replica", ACKS_ALL, -1);
        handle.tell(new Partition.AwaitData(waiter, 1, false));
        CompletableFuture<Partition.RecordsDeleted> deletion = new CompletableFuture<>();

        handle.tell(new Partition.DescribeProducers(described -> broken()));
        handle.tell(new Partition.DeleteRecords(0, Duration.ofSeconds(30), deletion::complete));
        append("too late", ACKS_LEADER, -1);

        assertThat(refusal()).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
        assertThat(refusal()).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
        waiter.woken.get(10, TimeUnit.SECONDS);
        assertThat(deletion.get(10, TimeUnit.SECONDS).error()).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
        assertThat(handle.view()).isNull();
        assertThat(failures.remove()).hasMessage("broken");
        await().untilAtomic(resignations, org.hamcrest.Matchers.equalTo(1));
    }

    @Test
    void anAppendDuringWhichTheLeaderBreaksIsAnsweredOnce() throws Exception {
        start(LogConfig.DEFAULT, 1);
        lead(0, List.of(NODE));
        handle.tell(new Partition.AwaitData(new BrokenWaiter(), 0, false));

        append("is in the log", ACKS_LEADER, -1);
        append("too late", ACKS_LEADER, -1);

        assertThat(refusal()).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
        assertThat(refusal()).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
        assertThat(answers).isEmpty();
        assertThat(failures.remove()).hasMessage("broken");
    }

    @Test
    void failedFollowerRetractsItsViewAndReleasesWaiters() throws Exception {
        start(LogConfig.DEFAULT, 1);
        handle.tell(new Partition.Follow(Images.of(2, 0, 0, List.of(NODE, 2), List.of(NODE, 2))));
        Waiter waiter = new Waiter();
        handle.tell(new Partition.AwaitData(waiter, 0, false));

        handle.tell(new Partition.DescribeProducers(described -> broken()));
        append("too late", ACKS_LEADER, -1);

        assertThat(refusal()).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
        waiter.woken.get(10, TimeUnit.SECONDS);
        assertThat(handle.view()).isNull();
        assertThat(failures.remove()).hasMessage("broken");
    }

    private static void broken() {
        throw new IllegalStateException("broken");
    }

    /** The first time it is woken it breaks whoever wakes it. */
    private static final class BrokenWaiter implements DataWaiter {
        private final AtomicBoolean broke = new AtomicBoolean();

        @Override
        public void wake() {
            if (broke.compareAndSet(false, true)) {
                broken();
            }
        }

        @Override
        public boolean finished() {
            return false;
        }
    }
}
