package io.ottla.mirror.flow;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.mirror.flow.settings.FlowSettings;
import io.ottla.mirror.job.Sample;
import io.ottla.web.metrics.ScrapeFormat;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Set;
import javax.management.JMException;
import javax.management.ObjectName;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class FlowMetricsTest {
    @Test
    void aRecordCountsAsLagUntilItIsCopiedAndThenInMirrorMakersBean() throws JMException {
        FlowSettings settings = MirrorFileTest.flow();
        TopicPartition partition = new TopicPartition("t", 0);
        var records = List.of(new ConsumerRecord<byte[], byte[]>("t", 0, 0, new byte[0], new byte[0]));
        ObjectName bean = new ObjectName(
                "kafka.connect.mirror:type=MirrorSourceConnector,source=a,target=b,topic=a.t,partition=0");

        Flow flow = Flow.of(settings);
        try (FlowMetrics metrics = flow.metrics()) {
            long nowMs = System.currentTimeMillis();
            flow.backlog().expect("task-0", nowMs);
            flow.backlog().own("task-0", Set.of(partition), nowMs);
            flow.backlog().ends(partition, 6, nowMs);
            assertThat(lags(metrics, nowMs)).isEmpty();

            flow.backlog().starts(partition, 0, nowMs);
            metrics.read(partition, records, 1, 5);
            assertThat(lags(metrics, nowMs)).containsExactly(6.0);

            metrics.copied(partition, records);
            assertThat(lags(metrics, nowMs)).containsExactly(5.0);
            assertThat(ManagementFactory.getPlatformMBeanServer().getAttribute(bean, "record-count"))
                    .isEqualTo(1.0);

            metrics.skipped(2);
            assertThat(scrape(metrics, nowMs))
                    .containsExactly(
                            "# TYPE ottla_mirror_bytes_total counter",
                            "ottla_mirror_bytes_total{source=\"a\",target=\"b\"} 0.0",
                            "# TYPE ottla_mirror_lag_records gauge",
                            "ottla_mirror_lag_records{partition=\"0\",source=\"a\",target=\"b\",topic=\"t\"} 5.0",
                            "# TYPE ottla_mirror_lag_seconds gauge",
                            "ottla_mirror_lag_seconds{partition=\"0\",source=\"a\",target=\"b\",topic=\"t\"} 0.0",
                            "# TYPE ottla_mirror_problems gauge",
                            "ottla_mirror_problems{source=\"a\",target=\"b\"} 0.0",
                            "# TYPE ottla_mirror_records_total counter",
                            "ottla_mirror_records_total{source=\"a\",target=\"b\"} 1.0",
                            "# TYPE ottla_mirror_skipped_records_total counter",
                            "ottla_mirror_skipped_records_total{source=\"a\",target=\"b\"} 2.0",
                            "# TYPE ottla_mirror_stalled_seconds gauge",
                            "ottla_mirror_stalled_seconds{source=\"a\",target=\"b\"} 0.0");
            assertThat(lags(metrics, nowMs + 3_600_000)).isEmpty();
        }
    }

    private static List<Double> lags(FlowMetrics metrics, long nowMs) {
        return metrics.samples(nowMs).stream()
                .filter(sample -> sample.name().equals("ottla_mirror_lag_records"))
                .map(Sample::value)
                .toList();
    }

    private static List<String> scrape(FlowMetrics metrics, long nowMs) {
        byte[] text = ScrapeFormat.PROMETHEUS.write(Sample.snapshots(metrics.samples(nowMs)));
        return new String(text, UTF_8).lines().toList();
    }
}
