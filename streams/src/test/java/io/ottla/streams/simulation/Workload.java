package io.ottla.streams.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.streams.runtime.restore.LocalTask;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.jspecify.annotations.Nullable;

/** Writes the input, some of it twice, and checks the stores against it. */
final class Workload {
    private static final int ACCOUNTS = 6;

    private final List<ProducerRecord<byte[], byte[]>> written = new ArrayList<>();
    private final SimulatedApplication application;
    private final SimulatedLog log;
    private final Random random;
    private final int partitions;
    private @Nullable KeyValueIterator<?, Long> scan;
    private long scanned;

    Workload(SimulatedApplication application, SimulatedLog log, Random random, int partitions) {
        this.application = application;
        this.log = log;
        this.random = random;
        this.partitions = partitions;
    }

    /** A new record, or an old one again, as from a connector that has lost its offsets. */
    void write() {
        if (!written.isEmpty() && random.nextInt(5) == 0) {
            written.add(written.get(random.nextInt(written.size())));
        } else {
            var transfer = new SimulatedApplication.Transfer(
                    random.nextInt(ACCOUNTS), random.nextInt(ACCOUNTS), 1 + random.nextInt(99));
            written.add(new ProducerRecord<>(
                    SimulatedApplication.INPUT,
                    random.nextInt(partitions),
                    10L * (1 + written.size()),
                    Utils.utf8("" + transfer.from()),
                    Utils.utf8(transfer.text())));
        }
        log.append(written.get(written.size() - 1), null);
    }

    /** A slow query reads one entry in each round. The balances that it sees must add up, as they do at every commit. */
    void query(SimulatedProcess process) {
        try {
            if (scan == null) {
                stores(process)
                        .findFirst()
                        .ifPresent(task -> scan = application.scan(storeOf(task), IsolationLevel.READ_COMMITTED));
                scanned = 0;
            } else if (scan.hasNext()) {
                scanned += scan.next().value;
            } else {
                scan.close();
                scan = null;
                assertThat(scanned)
                        .as("the sum of the balances in a committed query")
                        .isZero();
            }
        } catch (InvalidStateStoreException moved) {
            scan = null;
        }
    }

    private static Stream<LocalTask> stores(SimulatedProcess process) {
        return process.runningTasks().stream().filter(task -> storeOf(task) != null);
    }

    private static StateStore storeOf(LocalTask task) {
        return task.core().stores().get(SimulatedApplication.STORE);
    }

    /** The contents of the running tasks' stores, by partition. */
    Map<Integer, Map<String, Long>> contents(List<SimulatedProcess> processes) {
        return processes.stream()
                .flatMap(Workload::stores)
                .collect(Collectors.toMap(
                        task -> task.id().partition(), task -> application.contents(storeOf(task), ACCOUNTS)));
    }

    /** Under exactly once, each record counts once. Versions depend on when their store has opened, so they have no model. */
    void checkExact(Map<Integer, Map<String, Long>> contents) {
        for (int partition = 0; partition < partitions; partition++) {
            Map<String, Long> balances = new TreeMap<>();
            long records = 0;
            for (var record : written) {
                if (record.partition() == partition) {
                    var transfer = SimulatedApplication.Transfer.parse(Utils.utf8(record.value()));
                    balances.merge("" + transfer.from(), -transfer.amount(), Long::sum);
                    balances.merge("" + transfer.to(), transfer.amount(), Long::sum);
                    records++;
                }
            }
            if (application.keepsBalances()) {
                assertThat(contents.get(partition))
                        .as("the balances of partition %d", partition)
                        .isEqualTo(balances);
            } else if (application.kind() == SimulatedApplication.Kind.SESSION) {
                assertThat(contents.get(partition).values().stream()
                                .mapToLong(count -> count)
                                .sum())
                        .as("the records in the sessions of partition %d", partition)
                        .isEqualTo(records);
            }
        }
    }
}
