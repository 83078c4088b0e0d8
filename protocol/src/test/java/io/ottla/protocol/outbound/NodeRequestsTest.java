package io.ottla.protocol.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.Done;
import akka.NotUsed;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.dispatch.Futures;
import akka.stream.stage.AsyncCallback;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.metadata.MetadataCache;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataEvent.PartitionChange;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.node.extension.OutboundContext;
import io.ottla.actors.partition.MoveRates;
import io.ottla.actors.remote.NodeAddress;
import io.ottla.protocol.Sizes;
import io.ottla.protocol.metrics.RequestMetrics;
import io.ottla.protocol.net.KafkaPort;
import io.ottla.protocol.net.KafkaPortSettings;
import io.ottla.protocol.net.Listener;
import io.ottla.protocol.outbound.connection.WireCodec;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import scala.concurrent.Future;

/** Whoever asks another node gets an answer or a failure: a question that hangs would hold a transaction up for ever. */
class NodeRequestsTest {
    private static final int OTHER = 2;
    private static final int ROUNDS = 30;

    private final ActorTestKit kit = ActorTestKit.create();
    private final MetadataCache metadata = new MetadataCache();
    private final List<Integer> lost = Collections.synchronizedList(new ArrayList<>());
    private final OutboundContext outbound = new OutboundContext(
            kit.system(),
            "cluster-id",
            1,
            metadata,
            () -> BrokerSettings.of(Map.of()),
            lost::add,
            new MoveRates(),
            () -> System.nanoTime() / 1_000_000);
    private final KafkaPort port = KafkaPort.bind(
            KafkaPortSettings.defaults(List.of(new Listener("PLAINTEXT", "127.0.0.1", 0))), new RequestMetrics());
    private final NodeRequests requests = new NodeRequests(outbound, port.sockets());

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
        port.close();
    }

    @Test
    void aRequestOfAStoppedNodeFails() throws Exception {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            otherListensOn(other.getLocalPort());
            kit.shutdownTestKit();
            assertFails(ask());
        }
    }

    @Test
    void everyQuestionToANodeThatIsGoneFails() throws Exception {
        otherListensOn(freePort());
        for (int round = 0; round < ROUNDS; round++) {
            assertFails(ask());
        }
        assertThat(lost).contains(OTHER);
    }

    @Test
    void everyQuestionToANodeThatEndsInsteadOfAnsweringFails() throws Exception {
        try (ServerSocket other = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            otherListensOn(other.getLocalPort());
            Thread dying = new Thread(() -> endConnections(other), "dying-node");
            dying.setDaemon(true);
            dying.start();
            for (int round = 0; round < ROUNDS; round++) {
                assertFails(ask());
            }
        }
    }

    @Test
    void aQuestionToASilentNodeFailsWhenThatIsFenced() throws Exception {
        assertFailsAfter(new MetadataEvent.BrokerFenced(OTHER), "node 2 is fenced");
    }

    @Test
    void aQuestionToASilentNodeFailsWhenThatLosesALeadership() throws Exception {
        Uuid topic = Uuid.randomUuid();
        publish(new MetadataEvent.TopicCreated("orders", topic, 2, List.of(List.of(OTHER, 1))));
        PartitionChange elected = new PartitionChange(topic, 0, 1, true, List.of(1));

        assertFailsAfter(new MetadataEvent.PartitionsChanged(List.of(elected)), "has lost leaderships");
    }

    private void assertFailsAfter(MetadataEvent event, String why) throws IOException {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            otherListensOn(other.getLocalPort());
            CompletableFuture<ApiMessage> answer = ask();
            try (Socket silent = other.accept()) {
                assertThat(silent.getInputStream().read()).isNotNegative();

                publish(event);

                assertThatThrownBy(() -> answer.get(20, TimeUnit.SECONDS)).hasMessageContaining(why);
            }
        }
    }

    @Test
    void questionsBeyondTheLimitFailUntilOneIsAnswered() throws Exception {
        int limit = Sizes.constant("outbound.RequestStream", "MAX_CALLS");
        Sizes.ofLimit("outbound.RequestStream", "MAX_CALLS", (count, within) -> {
            RequestStream stream = new RequestStream(outbound, port.sockets(), OTHER);
            stream.attach(new BusyConnection());

            List<CompletableFuture<ApiMessage>> answers =
                    Stream.generate(() -> send(stream)).limit(count).toList();

            assertThat(answers.stream().filter(CompletableFuture::isDone).count())
                    .as("refused of %d", count)
                    .isEqualTo(within ? 0 : count - limit);
            if (!within) {
                assertThatThrownBy(() -> answers.get(limit).getNow(null))
                        .hasMessageContaining("too many questions to node 2");
                answers.get(0).complete(new WriteTxnMarkersResponseData());
                assertThat(send(stream)).isNotDone();
                assertThat(send(stream)).isCompletedExceptionally();
            }
        });
    }

    /** A connection that takes no question from its stream. */
    private static final class BusyConnection implements AsyncCallback<NotUsed> {
        @Override
        public void invoke(NotUsed work) {}

        @Override
        public Future<Done> invokeWithFeedback(NotUsed work) {
            return Futures.successful(Done.getInstance());
        }
    }

    private static CompletableFuture<ApiMessage> send(RequestStream stream) {
        CompletableFuture<ApiMessage> answer = new CompletableFuture<>();
        stream.send(new Call(
                new WireCodec(ApiKeys.WRITE_TXN_MARKERS, (short) 2), new WriteTxnMarkersRequestData(), answer));
        return answer;
    }

    /** Closes each connection with something unread, as a killed process does: a reset, or an end if that comes first. */
    private static void endConnections(ServerSocket other) {
        while (!other.isClosed()) {
            try (Socket accepted = other.accept()) {
                accepted.getInputStream().read();
            } catch (IOException closed) {
                // The test is over, or the asking side was faster.
            }
        }
    }

    private CompletableFuture<ApiMessage> ask() {
        return requests.ask(
                        OTHER, 0, new WireCodec(ApiKeys.WRITE_TXN_MARKERS, (short) 2), new WriteTxnMarkersRequestData())
                .toCompletableFuture();
    }

    private static void assertFails(CompletableFuture<ApiMessage> answer) {
        assertThatThrownBy(() -> answer.get(20, TimeUnit.SECONDS)).isInstanceOf(ExecutionException.class);
    }

    private void otherListensOn(int port) {
        metadata.publish(MetadataReplay.replay(
                metadata.image(),
                List.of(
                        new MetadataEvent.BrokerRegistered(
                                OTHER,
                                new UUID(0, OTHER),
                                "127.0.0.1",
                                port,
                                Optional.empty(),
                                NodeAddress.UNKNOWN,
                                new UUID(1, OTHER),
                                List.of()),
                        new MetadataEvent.BrokerUnfenced(OTHER))));
    }

    private void publish(MetadataEvent event) {
        metadata.publish(MetadataReplay.replay(metadata.image(), event));
    }

    private static int freePort() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return taken.getLocalPort();
        }
    }
}
