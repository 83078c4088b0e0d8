package io.ottla.tiernode.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.controller.TierChange;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.metadata.tier.ManifestName;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.metadata.tier.TierTotals;
import io.ottla.actors.remote.NodeAddress;
import io.ottla.limits.conventions.HandledLetters;
import io.ottla.limits.conventions.LetterTopic;
import io.ottla.tier.format.Manifest;
import io.ottla.tier.format.TopicFacts;
import io.ottla.tier.restore.FoundPartition;
import io.ottla.tier.restore.FoundTopic;
import io.ottla.tier.saved.StatePart;
import io.ottla.tiernode.job.Action;
import io.ottla.tiernode.job.Plan;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class RestorePlanTest {
    private static final Uuid ORDERS = new Uuid(1, 1);
    private static final TopicPartition FIRST = new TopicPartition("orders", 0);
    private static final Wish ALL = new Wish(Optional.empty(), false, false, false);
    private static final Wish WITH_LOSS = new Wish(Optional.empty(), false, false, true);

    private MetadataImage image = MetadataReplay.replay(
            MetadataImage.EMPTY,
            List.of(
                    new MetadataEvent.FeatureChanged("ottla.version", 6),
                    new MetadataEvent.BrokerRegistered(
                            1,
                            UUID.randomUUID(),
                            "host",
                            9092,
                            Optional.empty(),
                            NodeAddress.UNKNOWN,
                            new UUID(0, 1),
                            List.of())));
    private final List<Survey.Topic> topics = new ArrayList<>();
    private final List<Survey.Copy> copies = new ArrayList<>();
    private final List<Survey.Group> groups = new ArrayList<>();
    private final Map<TopicIdPartition, Survey.Range> ranges = new HashMap<>();
    private final Map<TopicPartition, Long> awaited = new HashMap<>();
    private Set<List<String>> refused = Set.of();
    private boolean inPlace;
    private List<Plan.Step> steps = List.of();

    private static FoundTopic copy(String name, Uuid topicId, long start, long end, String keyId) {
        TopicFacts facts = new TopicFacts(name, 1, 3, Map.of("cleanup.policy", "compact"))
                .as(new TopicFacts.Backup(topicId, keyId));
        Manifest manifest = new Manifest(facts, 1_000, start, end, List.of(), List.of(), List.of(), List.of());
        TierPointer pointer = new TierPointer(
                1,
                0,
                Optional.of(new ManifestName("key", 0, start, 0)),
                start,
                end,
                4,
                TierTotals.NONE,
                Optional.empty(),
                end);
        return new FoundTopic(
                "lost/" + new Uuid(2, topicId.getLeastSignificantBits()),
                manifest,
                List.of(new FoundPartition(
                        0, pointer, Optional.of(manifest), 4, Set.of(), List.of(), FoundPartition.State.WHOLE)),
                List.of(),
                Optional.empty(),
                Optional.empty());
    }

    private void found(FoundTopic topic, long onceEnded) {
        topics.add(
                new Survey.Topic(topic, List.of(onceEnded), Optional.empty(), change -> change, Set.of(), List.of()));
    }

    private void group(String name, long newest, Optional<Long> safe, Map<TopicPartition, Long> present) {
        Function<Long, StatePart.Offset> at =
                offset -> new StatePart.Offset("orders", Optional.of(ORDERS), 0, offset, "at " + offset);
        groups.add(new Survey.Group(
                new StatePart.Group(name, false, List.of(at.apply(newest)), Map.of()),
                safe.map(offset -> Map.of(FIRST, at.apply(offset))).orElse(Map.of()),
                present));
    }

    private TopicImage existing() {
        image = MetadataReplay.replay(image, new MetadataEvent.TopicCreated("orders", ORDERS, 1, List.of(List.of(1))));
        image = MetadataReplay.replay(image, policy("compact"));
        return image.topics().topic("orders").orElseThrow();
    }

    private String plan(Wish wish) {
        Optional<Survey.State> state = Optional.of(new Survey.State(
                        true, Set.of(), Optional.empty(), List.of(), Set.of(), List.of(), Optional.empty()))
                .filter(any -> !inPlace);
        Survey survey = new Survey(
                new Survey.Here(image, "own", BrokerSettings.of(Map.of("ottla.backup.enable", "true")), 2_000),
                wish,
                topics,
                List.of(),
                copies,
                ranges,
                new Survey.Groups(groups, inPlace, true),
                state,
                Optional.empty());
        RestorePlan plan = new RestorePlan(
                survey,
                ends -> {
                    awaited.putAll(ends);
                    return on -> {};
                },
                false);
        steps = Stream.concat(plan.records().steps().stream(), plan.rest(refused).steps().stream())
                .toList();
        return steps.stream()
                .map(Plan.Step::line)
                .map(line -> line.outcome().label() + " " + line.kind() + " " + line.name() + ": " + line.text())
                .collect(Collectors.joining("\n"));
    }

    private <T> List<T> actions(Class<T> type) {
        return steps.stream()
                .flatMap(step -> step.actions().stream())
                .map(action -> action instanceof Action.Ask ask ? ask.change() : action)
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    private Map<String, OffsetAndMetadata> commits() {
        return actions(GroupPlan.Commit.class).stream()
                .collect(Collectors.toMap(
                        GroupPlan.Commit::group, commit -> commit.offsets().get(FIRST)));
    }

    @Test
    void offsetsLieInTheLogAndKeepOnlyTheirOwnMetadata() {
        found(copy("orders", ORDERS, 10, 100, ""), 100);
        group("rewound", 90, Optional.of(50L), Map.of());
        group("young", 90, Optional.empty(), Map.of());
        group("ahead", 150, Optional.of(150L), Map.of());
        group("slow", 5, Optional.of(5L), Map.of());
        group("started", 90, Optional.of(50L), Map.of(FIRST, 100L));

        assertThat(plan(ALL))
                .contains(
                        "it had 3 replicas",
                        "group slow: it may not have read the offsets 5 to 9",
                        "group started: it has 100 in orders-0 instead of 50");
        assertThat(commits())
                .isEqualTo(Map.of(
                        "rewound",
                        new OffsetAndMetadata(50, "at 50"),
                        "young",
                        new OffsetAndMetadata(10),
                        "ahead",
                        new OffsetAndMetadata(100),
                        "slow",
                        new OffsetAndMetadata(10)));
        assertThat(awaited).isEqualTo(Map.of(FIRST, 100L));
    }

    @Test
    void noHandledLetterHidesAJobThatIsStillOwed() {
        Uuid lettersId = new Uuid(1, 7);
        var letters = new TopicPartition(new LetterTopic("workers", "orders").name(), 0);
        var source = new HandledLetters.Source(lettersId, 0);
        String handled = Base64.getEncoder()
                .encodeToString(HandledLetters.NONE
                        .with(source, new HandledLetters.Range(0, 3))
                        .with(source, new HandledLetters.Range(6, 12))
                        .with(source, new HandledLetters.Range(20, 30))
                        .toBytes());
        found(copy("orders", ORDERS, 10, 100, ""), 100);
        found(copy(letters.topic(), lettersId, 0, 8, ""), 8);
        LongFunction<Survey.Group> startingAt = start -> {
            var offset = new StatePart.Offset("orders", Optional.of(ORDERS), 0, start, handled);
            return new Survey.Group(
                    new StatePart.Group("workers", true, List.of(offset), Map.of()), Map.of(FIRST, offset), Map.of());
        };

        groups.add(startingAt.apply(50));
        assertThat(plan(ALL)).doesNotContain("open again");
        assertThat(actions(LetterPlan.Mark.class))
                .containsExactly(new LetterPlan.Mark(
                        "workers",
                        FIRST,
                        letters,
                        List.of(new HandledLetters.Range(0, 3), new HandledLetters.Range(6, 7))));

        groups.set(0, startingAt.apply(5));
        assertThat(plan(ALL)).contains("its handled dead letters of orders-0 are open again");
        assertThat(actions(LetterPlan.Mark.class)).isEmpty();
    }

    @Test
    void aHalfCopiedStoreHoldsGroupsAndConnectBackUntilTheLossIsAccepted() {
        found(copy("orders", ORDERS, 0, 60, ""), 100);
        found(copy("configs", new Uuid(1, 2), 0, 5, ""), 5);
        found(copy("configs-placement", new Uuid(1, 3), 0, 5, ""), 5);
        group("readers", 50, Optional.of(50L), Map.of());

        assertThat(plan(ALL)).contains("the store lacks the offsets 60 to 99", "wait until nothing above fails");
        assertThat(actions(TierChange.Restore.class))
                .extracting(change -> change.topic().name())
                .containsExactly("configs");
        assertThat(commits()).isEmpty();

        assertThat(plan(WITH_LOSS)).doesNotContain("failed");
        assertThat(actions(TierChange.Restore.class))
                .extracting(change -> change.topic().name())
                .containsExactly("orders", "configs", "configs-placement");
        assertThat(commits()).containsOnlyKeys("readers");
    }

    @Test
    void theDefaultRetentionOfAQueuesTopicWaitsForItsOffsets() {
        found(copy("orders", ORDERS, 0, 100, "").as("orders", Map.of("retention.ms", "604800000")), 100);
        found(copy("half", new Uuid(1, 2), 0, 60, ""), 100);
        var offset = new StatePart.Offset("orders", Optional.of(ORDERS), 0, 50, "");
        groups.add(new Survey.Group(
                new StatePart.Group("workers", true, List.of(offset), Map.of()), Map.of(FIRST, offset), Map.of()));

        assertThat(plan(ALL)).contains("topic orders: nothing expires in it until");
        assertThat(actions(TierChange.Restore.class).getFirst().topic().configs())
                .containsEntry("retention.ms", RetentionHolds.HELD);
        assertThat(actions(RetentionHolds.Release.class)).isEmpty();

        plan(WITH_LOSS);
        assertThat(actions(Record.class))
                .filteredOn(action -> action instanceof GroupPlan.Commit || action instanceof RetentionHolds.Release)
                .hasSize(2)
                .endsWith(new RetentionHolds.Release("orders", "604800000"));
    }

    @Test
    void aTopicThatTheClusterRefusesGetsNoOffsets() {
        found(copy("orders", ORDERS, 0, 100, ""), 100);
        group("readers", 50, Optional.of(50L), Map.of());
        refused = Set.of(List.of("topic", "orders"));

        assertThat(plan(ALL)).contains("wait until nothing above fails");
        assertThat(plan(WITH_LOSS)).contains("its offsets in topics that are not restored: orders");
        assertThat(commits()).isEmpty();
        assertThat(awaited).isEmpty();
    }

    @Test
    void aWrongKeyOrATakenNameChangesNothing() {
        found(copy("cards", new Uuid(1, 2), 0, 100, "another"), 100);
        found(copy("orders", ORDERS, 0, 100, ""), 100);
        existing();

        assertThat(plan(ALL))
                .contains(
                        "failed topic cards: it is left out, because it is encrypted",
                        "failed topic orders: this cluster has another topic of that name");
        assertThat(steps).allMatch(step -> step.actions().isEmpty());
    }

    @Test
    void aShorterLogIsFilledAndAForgottenFolderIsKept() {
        inPlace = true;
        copies.add(new Survey.Copy(
                existing(), copy("orders", ORDERS, 0, 300, ""), Map.of(0, new Survey.Range(0, 100)), Set.of(), false));
        ranges.put(new TopicIdPartition(ORDERS, FIRST), new Survey.Range(0, 300));
        group("behind", 290, Optional.of(290L), Map.of(FIRST, 100L));
        group("ahead", 50, Optional.of(50L), Map.of(FIRST, 100L));

        assertThat(plan(ALL)).contains("group behind: it moves ahead").doesNotContain("group ahead");
        assertThat(actions(TierChange.Fill.class))
                .extracting(fill -> fill.copy().end())
                .containsExactly(300L);
        assertThat(actions(TierChange.Keep.class)).hasSize(1);
        assertThat(awaited).isEqualTo(Map.of(FIRST, 300L));
    }

    @Test
    void sourceOffsetsComeBackOnlyWithAllOtherRecords() {
        inPlace = true;
        TopicImage topic = existing();
        copies.add(new Survey.Copy(
                topic, copy("orders", ORDERS, 0, 300, ""), Map.of(0, new Survey.Range(0, 100)), Set.of(), true));
        plan(ALL);
        assertThat(actions(TierChange.Fill.class)).hasSize(1);

        copies.add(new Survey.Copy(
                topic, copy("orders", ORDERS, 0, 300, ""), Map.of(0, new Survey.Range(0, 120)), Set.of(0), false));
        plan(ALL);
        assertThat(actions(TierChange.class)).isEmpty();
    }

    @Test
    void onlyTheLongestCopyFillsALog() {
        inPlace = true;
        TopicImage topic = existing();
        for (long end : List.of(300L, 350L, 200L)) {
            copies.add(new Survey.Copy(
                    topic, copy("orders", ORDERS, 0, end, ""), Map.of(0, new Survey.Range(0, 100)), Set.of(), false));
        }

        plan(ALL);

        assertThat(actions(TierChange.Fill.class))
                .extracting(fill -> fill.copy().end())
                .containsExactly(350L);
    }

    @Test
    void aFillThatWouldDeleteRecordsNeedsTheOperatorsWord() {
        inPlace = true;
        copies.add(new Survey.Copy(
                existing(),
                copy("orders", ORDERS, 200, 300, ""),
                Map.of(0, new Survey.Range(0, 100)),
                Set.of(),
                false));

        assertThat(plan(ALL)).contains("the log would lose its offsets 0 to 99");
        assertThat(actions(TierChange.Fill.class)).isEmpty();
        plan(WITH_LOSS);
        assertThat(actions(TierChange.Fill.class)).hasSize(1);
    }

    @Test
    void anotherCleanupPolicyHoldsTheFillUp() {
        inPlace = true;
        copies.add(new Survey.Copy(
                existing(), copy("orders", ORDERS, 0, 300, ""), Map.of(0, new Survey.Range(0, 100)), Set.of(), false));
        image = MetadataReplay.replay(image, policy("delete"));

        assertThat(plan(ALL)).contains("ottla topic alter orders --config cleanup.policy=compact");
    }

    private static MetadataEvent policy(String value) {
        return new MetadataEvent.ConfigChanged(ConfigResource.topic("orders"), "cleanup.policy", Optional.of(value));
    }

    @Test
    void aForgottenTopicWhoseNameIsTakenIsKept() {
        inPlace = true;
        existing();
        found(copy("orders", new Uuid(1, 2), 0, 70, ""), 0);

        assertThat(plan(ALL)).contains("failed topic orders", "undelete --topic orders --as NAME");
        assertThat(actions(TierChange.class)).singleElement().isInstanceOf(TierChange.Keep.class);
    }

    @Test
    void aLogWithOtherRecordsIsLeftAloneAndOneThatHasAllNeedsNoStep() {
        inPlace = true;
        TopicImage topic = existing();
        copies.add(new Survey.Copy(
                topic, copy("orders", ORDERS, 0, 300, ""), Map.of(0, new Survey.Range(0, 120)), Set.of(0), false));
        copies.add(new Survey.Copy(
                topic, copy("orders", ORDERS, 0, 100, ""), Map.of(0, new Survey.Range(0, 120)), Set.of(), false));

        assertThat(plan(ALL))
                .containsOnlyOnce("failed partition orders-0: its log has other records")
                .doesNotContain("restored");
        assertThat(actions(TierChange.Fill.class)).isEmpty();
    }
}
