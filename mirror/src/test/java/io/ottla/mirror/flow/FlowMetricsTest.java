package io.ottla.mirror.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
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
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        TopicPartition partition = new TopicPartition("t", 0);
        var records = List.of(new ConsumerRecord<byte[], byte[]>("t", 0, 0, new byte[0], new byte[0]));
        ObjectName bean = new ObjectName(
                "kafka.connect.mirror:type=MirrorSourceConnector,source=a,target=b,topic=a.t,partition=0");

        Flow flow = Flow.of(settings, registry);
        try (FlowMetrics metrics = flow.metrics()) {
            long nowMs = System.currentTimeMillis();
            flow.backlog().expect("task-0", nowMs);
            flow.backlog().own("task-0", Set.of(partition), nowMs);
            flow.backlog().ends(partition, 6, nowMs);
            metrics.showKnownLags(nowMs);
            assertThat(registry.find("ottla.mirror.lag.records").gauges()).isEmpty();

            flow.backlog().starts(partition, 0, nowMs);
            metrics.read(partition, records, 1, 5);
            metrics.showKnownLags(nowMs);
            var lag = registry.get("ottla.mirror.lag.records").gauge();
            assertThat(lag.value()).isEqualTo(6.0);

            metrics.copied(partition, records);
            assertThat(lag.value()).isEqualTo(5.0);
            assertThat(ManagementFactory.getPlatformMBeanServer().getAttribute(bean, "record-count"))
                    .isEqualTo(1.0);

            metrics.showKnownLags(nowMs + 3_600_000);
            assertThat(registry.find("ottla.mirror.lag.records").gauges()).isEmpty();
        }
    }
}
