package io.ottla.actors.journal;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.ottla.actors.controller.BrokerLink;
import io.ottla.actors.controller.BrokerLink.MetadataPart;
import io.ottla.actors.journal.state.Entry;
import io.ottla.actors.journal.state.Payload;
import io.ottla.actors.journal.state.VoterRequest;
import io.ottla.actors.journal.state.WriterId;
import io.ottla.actors.node.NodeConfig;
import io.ottla.actors.remote.NodeActors;
import io.ottla.actors.remote.Parts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Messages in several pieces between two nodes. */
@Tag("nodes")
@Tag("part:cluster")
class LargeMessagesTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** The ordinary channel drops a full piece, so one that arrives took the large-message channel. */
    private static final Config SMALL_FRAMES =
            ConfigFactory.parseString("akka.remote.artery.advanced.maximum-frame-size = 64 KiB");

    private ActorTestKit sender;
    private ActorTestKit receiver;

    @BeforeEach
    void start(@TempDir Path folder) {
        sender = node(folder.resolve("sender"));
        receiver = node(folder.resolve("receiver"));
    }

    @AfterEach
    void stop() {
        sender.shutdownTestKit();
        receiver.shutdownTestKit();
    }

    @Test
    void laterPiecesToAVoterTakeTheLargeMessageChannel() {
        TestProbe<Parcel> voter = listen(Parcel.class, VoterActor.NAME);
        VoterRoutes routes = new VoterRoutes(
                sender.system().classicSystem(),
                NodeActors.own(sender.system()),
                sender.createTestProbe(VoterActor.Command.class).getRef(),
                sender.createTestProbe(WriterActor.Command.class).getRef());
        byte[] threePieces = new byte[3 * Parts.MAX_PART_BYTES - 1024];
        Entry entry = new Entry(1, 1, new Payload.StateSaved("controller", 1, 0, threePieces));

        routes.askAll(
                new VoterRequest.Append(new UUID(0, 1), WriterId.NONE, 1, 0, 0, List.of(entry), 0, 1),
                List.of(NodeActors.own(receiver.system())));

        assertThat(voter.receiveSeveralMessages(2, TIMEOUT))
                .extracting(Parcel::part)
                .containsExactly(1, 2);
    }

    /** The pieces queue up while the nodes connect. Akka's default queue holds 256 messages of any size. */
    @Test
    void anImageOf300PiecesArrives() {
        TestProbe<MetadataPart> broker = listen(MetadataPart.class, BrokerLink.METADATA);
        ActorRef<MetadataPart> remote =
                NodeActors.at(sender.system(), NodeActors.own(receiver.system()), BrokerLink.METADATA);
        List<Integer> numbers = IntStream.range(0, 300).boxed().toList();

        for (int number : numbers) {
            remote.tell(new MetadataPart(1, BrokerLink.Content.IMAGE, 1, number, numbers.size(), new byte[1]));
        }

        assertThat(broker.receiveSeveralMessages(numbers.size(), TIMEOUT))
                .extracting(MetadataPart::number)
                .containsExactlyElementsOf(numbers);
    }

    private <T> TestProbe<T> listen(Class<T> type, String name) {
        TestProbe<T> probe = receiver.createTestProbe(type);
        receiver.system()
                .systemActorOf(Behaviors.monitor(type, probe.getRef(), Behaviors.<T>ignore()), name, Props.empty());
        return probe;
    }

    private static ActorTestKit node(Path folder) {
        return ActorTestKit.create(
                NodeActors.SYSTEM_NAME, SMALL_FRAMES.withFallback(NodeConfig.of("127.0.0.1", 0, folder, 1)));
    }
}
