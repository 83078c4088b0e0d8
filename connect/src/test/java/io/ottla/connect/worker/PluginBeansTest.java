package io.ottla.connect.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.connect.ipc.Beans;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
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

    private static class Snapshot implements SnapshotMXBean {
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
        assertThat(new PluginBeans(server, Duration.ofMinutes(1)).read())
                .containsExactlyInAnyOrder(
                        new Beans.Value("debezium_postgres_connector_metrics_totalnumberofeventsseen", labels, 7),
                        new Beans.Value("debezium_postgres_connector_metrics_connected", labels, 1));
    }

    @Test
    void aGetterThatBlocksHidesOnlyItsOwnBeanUntilItReturns() throws JMException {
        CompletableFuture<Boolean> connected = new CompletableFuture<>();
        AtomicInteger calls = new AtomicInteger();
        MBeanServer server = MBeanServerFactory.newMBeanServer();
        Snapshot blocking = new Snapshot() {
            @Override
            public boolean isConnected() {
                calls.incrementAndGet();
                return connected.join();
            }
        };
        server.registerMBean(blocking, new ObjectName("a:type=blocking"));
        server.registerMBean(new Snapshot(), new ObjectName("a:type=healthy"));
        PluginBeans beans = new PluginBeans(server, Duration.ofMillis(100));

        for (int round = 0; round < 3; round++) {
            awaitValue(beans, "a_healthy_connected");
        }
        assertThat(calls).hasValueLessThanOrEqualTo(1);

        connected.complete(true);
        awaitValue(beans, "a_blocking_connected");
    }

    @Test
    void beansDoNotHideAHungWorker() {
        assertThat(new Beans(List.of()).showsLife()).isFalse();
    }

    private static void awaitValue(PluginBeans beans, String name) {
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() ->
                        assertThat(beans.read()).extracting(Beans.Value::name).contains(name));
    }
}
