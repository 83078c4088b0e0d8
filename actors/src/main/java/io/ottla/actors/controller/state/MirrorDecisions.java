package io.ottla.actors.controller.state;

import io.ottla.actors.controller.Controller.MorePartitions;
import io.ottla.actors.controller.Controller.NewTopic;
import io.ottla.actors.metadata.Links;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.MirrorAction;
import io.ottla.actors.metadata.MirrorImage.State;
import io.ottla.actors.metadata.MirroredPartition;
import io.ottla.actors.metadata.MirroredPartition.Cut;
import io.ottla.actors.metadata.MirroredPartition.Trouble;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.metadata.tier.TierPointer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.protocol.Errors;

/** Decides one operator command for one mirror. A leader starts or stops mirroring only with a new leader epoch. */
final class MirrorDecisions {
    private static final int DEFAULT_REPLICAS = 3;
    private static final int MAX_OWNERS_CHARS = 500;

    private final MetadataImage image;
    private final TopicDecisions topics;
    private final String name;
    private final LinkArguments arguments;

    MirrorDecisions(MetadataImage image, TopicDecisions topics, String name, LinkArguments arguments) {
        this.image = image;
        this.topics = topics;
        this.name = name;
        this.arguments = arguments;
    }

    List<MetadataEvent> decide() {
        if (name.startsWith("__") || name.startsWith("_ottla_")) {
            throw LinkArguments.invalid("Topic '" + name + "' is internal and cannot be mirrored. Leave it out.");
        }
        return switch (arguments.action(MirrorAction.values(), "mirror")) {
            case CREATE -> create();
            case GROW -> grow(linked());
            case PAUSE -> pause(linked());
            case RESUME -> resume(linked());
            case ACCEPT -> accept(linked());
            case FAILOVER -> failOver(topic(image));
            case FREEZE -> freeze(unlinked());
            case UNFREEZE -> unfreeze(unlinked());
            case REVERSE -> reverse(unlinked());
        };
    }

    private List<MetadataEvent> create() {
        boolean chosen = arguments.find("replication.factor").isPresent();
        int copies = chosen ? arguments.count("replication.factor") : DEFAULT_REPLICAS;
        List<MetadataEvent> events = new ArrayList<>(topics.creation(
                image,
                new NewTopic(name, arguments.count("partitions"), copies, Map.of(), arguments.topicSettings()),
                !chosen));
        TopicImage topic = topic(MetadataReplay.replay(image, events));
        MirrorDraft draft = attach(topic);
        for (PartitionImage partition : topic.partitions()) {
            String start = partition.partition() + ".start.offset";
            MirroredPartition state = copying(MirroredPartition.NEW);
            draft.change(
                    partition,
                    MirroredPartition.EPOCH_LEAD,
                    arguments.find(start).isPresent()
                            ? state.withCut(new Cut(Cut.Kind.SKIP, arguments.offset(start), 0))
                            : state);
        }
        events.addAll(draft.events(State.MIRRORING));
        return events;
    }

    /** Marks the partition as making its first copy. That copy begins with the source's oldest records, which expire next. */
    private static MirroredPartition copying(MirroredPartition state) {
        return state.withFirstCopy(true);
    }

    private MirrorDraft attach(TopicImage topic) {
        String link = arguments.text("link");
        LinkDecisions.existing(image, link);
        return new MirrorDraft(topic, link, arguments.sourceTopicId());
    }

    private List<MetadataEvent> grow(TopicImage topic) {
        int total = arguments.count("partitions");
        int present = topic.partitions().size();
        if (total == present) {
            return List.of();
        }
        List<MetadataEvent> events = new ArrayList<>(topics.growth(image, new MorePartitions(name, total, List.of())));
        TopicImage grown = topic(MetadataReplay.replay(image, events));
        MirrorDraft draft = new MirrorDraft(grown);
        for (PartitionImage added : grown.partitions().subList(present, total)) {
            draft.change(added, MirroredPartition.EPOCH_LEAD, copying(MirroredPartition.NEW));
        }
        events.addAll(draft.events(topic.mirrorState()));
        return events;
    }

    private static List<MetadataEvent> pause(TopicImage topic) {
        return topic.mirrorState() == State.PAUSED
                ? List.of()
                : new MirrorDraft(topic).changeAll(State.PAUSED, 1, UnaryOperator.identity());
    }

    private static List<MetadataEvent> resume(TopicImage topic) {
        MirrorDraft draft = new MirrorDraft(topic);
        for (PartitionImage partition : topic.partitions()) {
            MirroredPartition state = draft.stateOf(partition);
            if (topic.mirrorState() == State.PAUSED || state.trouble().isPresent()) {
                // A trouble with a remedy stays until an operator accepts the remedy, because another fetch might not
                // detect it again.
                Optional<Trouble> kept =
                        state.trouble().filter(trouble -> trouble.remedy().isPresent());
                draft.change(partition, 1, state.withTrouble(kept));
            }
        }
        return draft.events(State.MIRRORING);
    }

    private List<MetadataEvent> accept(TopicImage topic) {
        MirrorDraft draft = new MirrorDraft(topic);
        for (PartitionImage partition : topic.partitions()) {
            MirroredPartition state = draft.stateOf(partition);
            state.trouble()
                    .flatMap(Trouble::remedy)
                    .filter(cut -> arguments.find("only").isEmpty() || isPassedGap(topic, partition, cut))
                    .ifPresent(cut -> draft.change(
                            partition,
                            1,
                            (cut.kind() == Cut.Kind.SKIP || cut.kind() == Cut.Kind.REBUILD ? copying(state) : state)
                                    .withCut(cut)));
        }
        return draft.events(topic.mirrorState());
    }

    /** Whether the source's groups have read all that the cut skips, and the mirror keeps nothing that its source deletes. */
    private boolean isPassedGap(TopicImage topic, PartitionImage partition, Cut cut) {
        String passed = partition.partition() + ".passed.offset";
        return cut.kind() == Cut.Kind.SKIP
                && topic.mirrorState() == State.MIRRORING
                && arguments.find(passed).isPresent()
                && arguments.offset(passed) >= cut.offset()
                && !Links.keepsRetention(image, topic.mirror().orElseThrow().link(), name);
    }

    private List<MetadataEvent> failOver(TopicImage topic) {
        State state = topic.mirrorState();
        boolean repeated = topic.mirror().isPresent() && (state == State.CLOSING || state == State.WRITABLE);
        if (repeated) {
            return List.of();
        }
        // A promote names a link setting and the value that it must still have. That fences a late request for a
        // promote that was cancelled meanwhile.
        Map<String, String> link =
                image.config(Links.resource(linked().mirror().orElseThrow().link()));
        if (!arguments.find("if.setting").map(link::get).equals(arguments.find("if.value"))) {
            throw LinkArguments.invalid("The promote of topic '" + name + "' was cancelled. Promote it again.");
        }
        return new MirrorDraft(topic).failOver();
    }

    /** Makes the topic read-only for one more owner. The leader epochs stay, so that writes in flight are still acknowledged. */
    private List<MetadataEvent> freeze(TopicImage topic) {
        Set<String> owners = owners(topic);
        if (!owners.add(arguments.find("owner").orElse("operator"))) {
            return List.of();
        }
        if (String.join(",", owners).length() > MAX_OWNERS_CHARS) {
            throw LinkArguments.invalid("Too many clusters have frozen topic '" + name + "'. Unfreeze it first.");
        }
        return frozenBy(topic, owners);
    }

    /** Ends the freeze of the named owner, or of all owners if the command names none. */
    private List<MetadataEvent> unfreeze(TopicImage topic) {
        Set<String> owners = owners(topic);
        boolean changed =
                owners.removeIf(owner -> arguments.find("owner").orElse(owner).equals(owner));
        return changed ? frozenBy(topic, owners) : List.of();
    }

    private static Set<String> owners(TopicImage topic) {
        Set<String> owners = new TreeSet<>();
        topic.mirror()
                .ifPresent(mirror -> owners.addAll(mirror.partition(0).frozen().owners()));
        return owners;
    }

    private static List<MetadataEvent> frozenBy(TopicImage topic, Set<String> owners) {
        List<String> stored = List.copyOf(owners);
        State next = owners.isEmpty() ? State.WRITABLE : State.FREEZING;
        return new MirrorDraft(topic).changeAll(next, 0, state -> state.withFrozen(stored, Optional.empty()));
    }

    private List<MetadataEvent> reverse(TopicImage topic) {
        MirrorDraft draft = attach(topic);
        for (PartitionImage partition : topic.partitions()) {
            Cut cut = new Cut(Cut.Kind.REVERSE, arguments.offset(partition.partition() + ".end.offset"), 0);
            String synced = partition.partition() + ".synced.at.ms";
            long syncedAtMs = arguments.find(synced).isPresent() ? arguments.offset(synced) : 0;
            draft.change(partition, 1, reversed(topic, partition, cut).withSyncedAt(syncedAtMs));
        }
        return draft.events(State.MIRRORING);
    }

    /**
     * The partition's state after a reversal. A truncation into tiered storage drops whole entries, whose records the source may no longer
     * have. So it waits as a trouble until an operator accepts it.
     */
    private MirroredPartition reversed(TopicImage topic, PartitionImage partition, Cut cut) {
        TierPointer tier = image.tiers().topic(topic.id()).pointer(partition.partition());
        if (!tier.hasRecords() || cut.offset() >= tier.end()) {
            return MirroredPartition.NEW.withCut(cut);
        }
        String reason = "The source lacks the records from offset " + cut.offset()
                + " on, and some of them are in tiered storage. Accept the loss to drop them, or fail over.";
        return MirroredPartition.NEW.withTrouble(
                Optional.of(new Trouble(Trouble.Kind.DIVERGED, reason, -1, Optional.of(cut))));
    }

    private TopicImage linked() {
        TopicImage topic = topic(image);
        if (!topic.mirrorState().linked()) {
            throw LinkArguments.invalid("Topic '" + name + "' is " + topic.mirrorState()
                    + " and follows no source. See 'ottla mirror link status'.");
        }
        return topic;
    }

    private TopicImage unlinked() {
        TopicImage topic = topic(image);
        if (topic.mirrorState().mirrored()) {
            throw LinkArguments.invalid("Topic '" + name + "' is a mirror. Promote it or fail over first.");
        }
        return topic;
    }

    private TopicImage topic(MetadataImage in) {
        return in.topics()
                .topic(name)
                .orElseThrow(() -> new CommandRejectedException(
                        Errors.UNKNOWN_TOPIC_OR_PARTITION, "Topic '" + name + "' does not exist."));
    }
}
