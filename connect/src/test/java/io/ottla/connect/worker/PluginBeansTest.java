package io.ottla.connect.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.connect.ipc.Beans;
import java.util.Map;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;

class PluginBeansTest {
    /** As Debezium's beans. */
    public interface SnapshotMXBean {
        long getTotalNumberOfEventsSeen();

        boolean isConnected();

        String getLastEvent();

        int getBroken();
    }

    private static final class Snapshot implements SnapshotMXBean {
        @Override
        public long getTotalNumberOfEventsSeen() {
            return 7;
        }

        @Override
        public boolean isConnected() {
            return true;
        }

        @Override
        public String getLastEvent() {
            return "a row";
        }

        @Override
        public int getBroken() {
            throw new NoClassDefFoundError("a plugin's fault");
        }
    }

    @Test
    void numbersAndFlagsOfPluginsAreReadAndNothingElse() throws JMException {
        MBeanServer server = MBeanServerFactory.newMBeanServer();
        server.registerMBean(
                new Snapshot(),
                new ObjectName("debezium.postgres:type=connector-metrics,context=snapshot,server=\"a,b\""));
        server.registerMBean(new Snapshot(), new ObjectName("kafka.producer:type=producer-metrics"));

        Map<String, String> labels = Map.of("context", "snapshot", "server", "a,b");
        assertThat(PluginBeans.read(server))
                .containsExactlyInAnyOrder(
                        new Beans.Value("debezium_postgres_connector_metrics_totalnumberofeventsseen", labels, 7),
                        new Beans.Value("debezium_postgres_connector_metrics_connected", labels, 1));
    }
}
