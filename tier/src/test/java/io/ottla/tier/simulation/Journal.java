package io.ottla.tier.simulation;

import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;
import io.ottla.actors.controller.AlterTiers;
import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.TierChange;
import io.ottla.actors.controller.state.ControllerDecisions;
import io.ottla.actors.controller.state.ControllerDefaults;
import io.ottla.actors.controller.state.EventsAndReply;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.metadata.tier.TieredTopic;
import io.ottla.actors.partition.state.IsrChange;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;

/** The real controller's rules and the images that they have made. At most one topic exists, with one partition. */
final class Journal {
    static final String TOPIC = "orders";

    /** Every image so far. Nodes see them in this order. */
    final List<MetadataImage> images = new ArrayList<>(List.of(MetadataImage.EMPTY));
    /** Whether the journal was put back so far that no leader may touch the store. */
    boolean storeIsAhead;
    /** Whether the journal was put back, and the store has a manifest that it has lost. */
    boolean storeIsNewer;
    /** The topic folders of earlier clusters that this one has taken over. */
    List<String> takenOver = List.of();

    private final World world;
    private final ControllerDecisions decisions;
    private final Map<Uuid, Oracle> oracles = new HashMap<>();
    private final Set<ByteBuffer> everWritten = new HashSet<>();

    Journal(World world) {
        this.world = world;
        this.decisions = new ControllerDecisions(new ControllerDefaults(1, 3, 10), world.random);
    }

    MetadataImage image() {
        return images.get(images.size() - 1);
    }

    Optional<TopicImage> topic() {
        return image().topics().topic(TOPIC);
    }

    Uuid topicId() {
        return topic().orElseThrow().id();
    }

    PartitionImage partition() {
        return topic().orElseThrow().partitions().get(0);
    }

    TieredTopic tiered() {
        return image().tiers().topic(topic().map(TopicImage::id).orElse(Uuid.ZERO_UUID));
    }

    TierPointer pointer() {
        return tiered().pointer(0);
    }

    Oracle oracle() {
        return oracle(topicId());
    }

    Oracle oracle(Uuid topicId) {
        return oracles.computeIfAbsent(topicId, unused -> new Oracle(everWritten));
    }

    /** Whether this is the newest leader epoch of the topic that exists. */
    boolean isCurrent(Uuid topicId, int leaderEpoch) {
        return topic().filter(topic -> topic.id().equals(topicId)).isPresent()
                && partition().leaderEpoch() == leaderEpoch;
    }

    void append(MetadataEvent... events) {
        append(List.of(events));
    }

    private void append(List<MetadataEvent> events) {
        if (!events.isEmpty()) {
            images.add(MetadataReplay.replay(image(), events));
        }
    }

    /** Decides a command, commits its events, and returns the answer. */
    <A> A decide(Function<ActorRef<A>, Controller.Command> command) {
        TestInbox<A> inbox = TestInbox.create();
        EventsAndReply verdict = decisions.decide(image(), command.apply(inbox.getRef()));
        append(verdict.events());
        verdict.answer(image().sequenceNr());
        return inbox.receiveMessage();
    }

    AlterTiers.Result alter(int broker, long brokerEpoch, TierChange change) {
        return this.<AlterTiers.Altered>decide(replyTo -> new AlterTiers(broker, brokerEpoch, List.of(change), replyTo))
                .results()
                .get(0);
    }

    long brokerEpoch(int broker) {
        return image().node(broker).orElseThrow().epoch();
    }

    /** Elections and ISRs are the subject of {@code ClusterSimulation}, so they are written here as events. */
    void change(int leader, boolean newEpoch, List<Integer> isr) {
        append(new MetadataEvent.PartitionsChanged(
                List.of(new MetadataEvent.PartitionChange(topicId(), 0, leader, newEpoch, isr))));
    }

    /** Decides a leader's proposal. */
    Errors propose(Uuid topicId, IsrChange change) {
        if (!isCurrent(topicId, change.leaderEpoch()) || partition().partitionEpoch() != change.partitionEpoch()) {
            return Errors.INVALID_UPDATE_VERSION;
        }
        if (!change.isr().stream().allMatch(member -> mayBeInSync(image(), member.brokerId(), member.brokerEpoch()))) {
            return Errors.INELIGIBLE_REPLICA;
        }
        change(
                partition().leader(),
                false,
                change.isr().stream().map(IsrChange.InSync::brokerId).toList());
        return Errors.NONE;
    }

    static boolean mayBeInSync(MetadataImage image, int broker, long brokerEpoch) {
        return image.liveBroker(broker)
                .filter(live -> brokerEpoch == -1 || live.epoch() == brokerEpoch)
                .isPresent();
    }

    void leaveIsr(int broker) {
        PartitionImage partition = partition();
        List<Integer> rest = partition.isr().stream().filter(id -> id != broker).toList();
        boolean leads = partition.leader() == broker;
        change(leads ? PartitionImage.NO_LEADER : partition.leader(), leads, rest);
    }
}
