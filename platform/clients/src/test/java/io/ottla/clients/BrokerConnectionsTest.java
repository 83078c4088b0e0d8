package io.ottla.clients;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class BrokerConnectionsTest {
    @Test
    void aConnectionMayBeClosedBeforeItHasBegun() throws Exception {
        List<KafkaException> failures = new ArrayList<>();
        try (ServerSocket broker = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
                BrokerConnections connections =
                        new BrokerConnections(Map.of("bootstrap.servers", "127.0.0.1:" + broker.getLocalPort()))) {
            BrokerConnection connection = connections.open(new Node(1, "127.0.0.1", broker.getLocalPort()));

            connection.close();
            connection.send(
                    MetadataRequest.Builder.allTopics(), 1_000, MetadataResponse.class, answer -> {}, failures::add);
            connections.poll(0);
        }

        assertThat(failures).singleElement().asString().contains("does not answer");
    }

    @Test
    void aBrokerThatIsDownGetsOneWarningWithItsId() throws Exception {
        int port;
        try (ServerSocket gone = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            port = gone.getLocalPort();
        }
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        root.addAppender(lines);
        try (BrokerConnections connections = new BrokerConnections(Map.of("bootstrap.servers", "127.0.0.1:" + port))) {
            for (int attempt = 0; attempt < 10; attempt++) {
                BrokerConnection connection = connections.open(new Node(7, "127.0.0.1", port));
                while (connection.failure().isEmpty()) {
                    connections.poll(10);
                }
            }
        } finally {
            root.detachAppender(lines);
        }

        assertThat(lines.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .filteredOn(line -> line.contains(":" + port + " ") || line.contains(":" + port + ")"))
                .containsExactly("cannot connect to node 7: the broker at 127.0.0.1:" + port + " does not answer");
    }
}
