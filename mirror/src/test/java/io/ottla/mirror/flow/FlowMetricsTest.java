package io.ottla.mirror.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.ottla.mirror.job.Problems;
import java.lang.management.ManagementFactory;
import java.util.List;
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

        try (FlowMetrics metrics =
                new FlowMetrics(settings, new TopicRules(settings), new Problems("test"), registry)) {
            metrics.read(partition, records, 5);
            var lag = registry.get("ottla.mirror.lag.records").gauge();
            assertThat(lag.value()).isEqualTo(6.0);

            metrics.copied(partition, records);
            assertThat(lag.value()).isEqualTo(5.0);
            assertThat(ManagementFactory.getPlatformMBeanServer().getAttribute(bean, "record-count"))
                    .isEqualTo(1.0);
        }
    }
}
