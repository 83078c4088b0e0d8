package io.ottla.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Brokers wait for each other as long as it takes: who fails must not leave the others, and the test, waiting. */
@Tag("faults")
@Tag("part:cluster")
class FailedStartTest {
    @Test
    void theFailureOfOneBrokerEndsTheStartWithItsReason() {
        assertThatThrownBy(() -> OttlaCluster.builder()
                        .brokers(3)
                        .set(2, "num.partitions", "none")
                        .start())
                .hasMessageContaining("num.partitions");
    }

    @Test
    void closingTheClusterEndsAStartThatWaitsForOthers() {
        OttlaCluster cluster = OttlaCluster.builder().brokers(3).start();
        for (int broker = 1; broker <= 3; broker++) {
            cluster.killBroker(broker);
        }
        CompletableFuture<Void> starting = CompletableFuture.runAsync(() -> cluster.startBroker(1));

        cluster.close();

        assertThat(starting.handle((nothing, failure) -> failure).join()).isNotNull();
    }

    @Test
    void aTakenPortEndsTheStartOfAllBrokers() throws IOException {
        try (OttlaCluster cluster = OttlaCluster.builder().brokers(2).start();
                ServerSocket taken = new ServerSocket()) {
            URI address = URI.create("kafka://" + cluster.bootstrapServers(2));
            cluster.killBroker(1);
            cluster.killBroker(2);
            taken.setReuseAddress(true);
            taken.bind(new InetSocketAddress(address.getHost(), address.getPort()));

            assertThatThrownBy(cluster::startAll).hasMessageContaining(String.valueOf(address.getPort()));
        }
    }
}
