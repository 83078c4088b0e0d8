package io.ottla.multinode.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeExtension;
import io.ottla.multinode.harness.Peers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Flink's exactly-once sink, through a killed node, a killed job and a restored checkpoint. */
@Tag("system")
@Tag("part:clients")
class FlinkIT {
    @RegisterExtension
    static final NodeExtension NODE = NodeExtension.withDefaults();

    @RegisterExtension
    final Peers peers = new Peers();

    @ParameterizedTest
    @ValueSource(strings = {"INCREMENTING", "POOLING"})
    void theSinkWritesEachRecordOnce(String naming) throws IOException {
        FlinkJob.createTopics(NODE.bootstrap(), naming);
        FlinkJob job = FlinkJob.start(peers, NODE.bootstrap(), naming, naming, "sink");
        job.feed(0, 5_000);
        job.awaitOutput(5_000);

        feedUntilATransactionIsOpen(job, 5_000, 10_000);
        NODE.process().kill9();
        NODE.process().restart();
        job.process().sigcont();
        job.awaitOutput(10_000);

        feedUntilATransactionIsOpen(job, 10_000, 15_000);
        job.process().kill9();
        Path checkpoint = job.lastCheckpoint().orElseThrow();
        FlinkJob restored = FlinkJob.start(peers, NODE.bootstrap(), naming, naming, "sink", FlinkJob.from(checkpoint));
        restored.feed(15_000, 20_000);
        restored.awaitOutput(20_000);

        var unused = restored.stopWithSavepoint();
        assertThat(restored.output()).hasSize(20_000);
        assertThat(hasOpenTransaction(naming)).isFalse();
    }

    /** Leaves the job halted inside a transaction that has records, and feeds the rest. */
    private static void feedUntilATransactionIsOpen(FlinkJob job, int from, int to) {
        int fed = from;
        do {
            assertThat(fed).as("records until a transaction stays open").isLessThan(to);
            job.process().sigcont();
            Map<TopicPartition, Long> ends = JavaClients.ends(job.bootstrap(), job.name() + "-out");
            job.feed(fed, fed + 100);
            fed += 100;
            await().atMost(FlinkJob.WITHIN)
                    .until(() -> !JavaClients.ends(job.bootstrap(), job.name() + "-out")
                            .equals(ends));
            job.process().sigstop();
        } while (!hasOpenTransaction(job.name()));
        job.feed(fed, to);
    }

    private static boolean hasOpenTransaction(String prefix) {
        try (Admin admin = JavaClients.admin(NODE.bootstrap())) {
            return JavaClients.get(admin.listTransactions().all()).stream()
                    .anyMatch(transaction -> transaction.transactionalId().startsWith(prefix)
                            && transaction.state() == TransactionState.ONGOING);
        }
    }
}
