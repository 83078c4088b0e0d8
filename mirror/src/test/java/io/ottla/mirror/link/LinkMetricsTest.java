package io.ottla.mirror.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.parts.MirrorState;
import io.ottla.parts.NodeMirrors;
import java.lang.management.ManagementFactory;
import java.util.List;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;

class LinkMetricsTest {
    @Test
    void beansCountEachRecordOfTheirLinkOnce() throws JMException {
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        ObjectName bean = new ObjectName(
                "kafka.connect.mirror:type=MirrorSourceConnector,source=east,target=here,topic=orders,partition=0");
        try (LinkMetrics metrics = new LinkMetrics("east", "here")) {
            metrics.updateBeans(List.of(copied("east", 3)));
            metrics.updateBeans(List.of(copied("east", 5), copied("north", 99)));

            assertThat(server.getAttribute(bean, "record-count")).isEqualTo(5.0);
            assertThat(server.getAttribute(bean, "byte-count")).isEqualTo(500.0);
            assertThat(server.getAttribute(bean, "replication-latency-ms")).isEqualTo(40.0);
        }
        assertThat(server.isRegistered(bean)).isFalse();
    }

    private static NodeMirrors.Progress copied(String link, long records) {
        return new NodeMirrors.Progress(link, "orders", 0, MirrorState.MIRRORING, 0, 0, 40, records, 100 * records, 0);
    }
}
