package io.ottla.streams.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TaskMetadata;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.Record;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What an instance tells about its threads and tasks. */
@Tag("nodes")
@Tag("part:streams")
class ReportsTest extends OnCluster {
    private static Map<String, Object> metrics(KafkaStreams streams) {
        Map<String, Object> values = new HashMap<>();
        streams.metrics().forEach((name, metric) -> {
            if (name.group().startsWith("stream-")) {
                values.put(name.name(), metric.metricValue());
            }
        });
        return values;
    }

    @Test
    void threadsCountAsAliveBeforeTheStart() {
        settings.put("num.stream.threads", 2);
        assertThat(metrics(create(counter())))
                .containsEntry("alive-stream-threads", 2)
                .containsEntry("state", "CREATED")
                .containsKeys("commit-id", "idle-ratio", "active-paused-tasks", "standby-paused-tasks");
    }

    @Test
    void theMetricsOfTheInstanceAndOfItsThreadsArePushed() {
        Set<String> pushed = ConcurrentHashMap.newKeySet();
        intercept("registerMetricForSubscription", (client, arguments) -> {
            pushed.add((client instanceof Admin ? "admin " : "consumer ")
                    + ((KafkaMetric) arguments[0]).metricName().name());
            return null;
        });
        create(counter());
        assertThat(pushed).contains("admin client-state", "consumer thread-state", "consumer idle-ratio");
    }

    @Test
    void aTaskReportsTheOffsetOfItsLastRecord() {
        KafkaStreams streams = start(counter());
        await(() -> streams.state() == KafkaStreams.State.RUNNING);
        TaskMetadata task = activeTasks(streams).findFirst().orElseThrow();
        TopicPartition input = new TopicPartition(id, 0);
        assertThat(task.endOffsets()).isEqualTo(Map.of(input, -1L));
        write("a", "b");
        await(() -> task.committedOffsets().get(input) == 2);
        assertThat(task.endOffsets()).isEqualTo(Map.of(input, 1L));
        await(() -> task.timeCurrentIdlingStarted().isPresent());
    }

    @Test
    void aThreadEndsAlthoughItsRemovalTimesOut() {
        KafkaStreams streams = start(counter());
        assertThatThrownBy(() -> streams.removeStreamThread(Duration.ofMillis(-1)))
                .isInstanceOf(TimeoutException.class);
        await(() -> streams.metadataForLocalThreads().isEmpty());
    }

    @Test
    void aSupplierThatFailsDoesSoInTheConstructor() {
        AtomicBoolean broken = new AtomicBoolean();
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(id).process(() -> {
            if (broken.get()) {
                throw new IllegalStateException("planned");
            }
            return new Processor<Object, Object, Object, Object>() {
                @Override
                public void process(Record<Object, Object> record) {}
            };
        });
        Topology topology = builder.build();
        broken.set(true);
        assertThatThrownBy(() -> new KafkaStreams(topology, new StreamsConfig(settings)))
                .hasMessage("planned");
    }

    @Test
    void aCheckedExceptionOfOtherPeoplesCodeReachesTheHandler() throws Exception {
        write("a");
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(id, Consumed.with((record, partitionTime) -> sneak(new IOException("planned"))))
                .foreach((key, value) -> {});
        start(builder);
        assertThat(failure.get()).hasRootCauseMessage("planned");
    }

    @SuppressWarnings("unchecked") // Throws a checked exception as Scala and Kotlin do.
    private static <E extends Exception> long sneak(Exception error) throws E {
        throw (E) error;
    }
}
