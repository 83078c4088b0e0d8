package io.ottla.actors.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.storage.Fixture;
import io.ottla.storage.FlushTicket;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.partition.PartitionLog;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DisksTest {
    private static final Uuid ORDERS = new Uuid(7, 7);

    @TempDir
    Path a;

    @TempDir
    Path b;

    private LogDirectory first;
    private LogDirectory second;
    private Disks disks;

    @BeforeEach
    void open() {
        first = LogDirectory.open(Disk.real(), a, LogDirectoryOptions.DEFAULT);
        second = LogDirectory.open(Disk.real(), b, LogDirectoryOptions.DEFAULT);
        disks = new Disks(List.of(first, second), 1);
    }

    @AfterEach
    void close() {
        disks.close();
    }

    @Test
    void newReplicasGoWhereTheFewestAre() {
        assertThat(place(0)).isSameAs(first);
        assertThat(place(1)).isSameAs(second);
        disks.removed(replica(0));

        assertThat(place(2)).isSameAs(first);
        assertThat(place(1)).isSameAs(second);
    }

    @Test
    void newReplicasGoToNoFailedDirectoryThoughItHasTheFewest() {
        place(0);
        place(1);

        disks.failed(first);

        for (int partition = 2; partition < 6; partition++) {
            assertThat(place(partition)).isSameAs(second);
        }
        assertThat(place(0)).as("the one that is there already").isSameAs(first);
    }

    @Test
    void aLogInAFailedDirectoryIsNotReadable() {
        place(0);
        place(1);

        disks.failed(first);

        assertThat(disks.readable()).containsExactly(Map.entry(replica(1), 1));
    }

    @Test
    void aReplicaHasAPlaceThoughEveryDirectoryHasFailed() {
        place(0);
        place(1);
        disks.failed(first);
        disks.failed(second);

        assertThat(place(2)).isSameAs(first);
    }

    @Test
    void readsThatHangInOneDirectoryHoldUpNoneInAnother() {
        CompletableFuture<Void> hang = new CompletableFuture<>();
        try {
            for (int read = 0; read < 100; read++) {
                disks.reads(a).execute(hang::join);
            }

            assertThat(CompletableFuture.runAsync(() -> {}, disks.reads(b))).succeedsWithin(Duration.ofSeconds(30));
        } finally {
            hang.complete(null);
        }
    }

    @Test
    void aDurableLogUsesTheWriteAheadLog() {
        PartitionLog log =
                Fixture.open(first, LogConfig.builder().flushMessages(1).build());

        for (String value : List.of("first", "second")) {
            Fixture.append(log, Fixture.batch(value));
            FlushTicket ticket = log.prepareDueFlush(Fixture.NOW);
            ticket.force();
            log.flushed(ticket);
        }

        assertThat(Files.exists(a.resolve("write-ahead-0"))).isTrue();
    }

    private LogDirectory place(int partition) {
        return disks.place(replica(partition), BrokerSettings.defaults()).home().directory();
    }

    private static TopicIdPartition replica(int partition) {
        return new TopicIdPartition(ORDERS, partition, "orders");
    }
}
