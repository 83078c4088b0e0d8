package io.ottla.protocol.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.metadata.MirroredPartition.Trouble;
import io.ottla.actors.mirror.LinkSettings;
import io.ottla.actors.partition.state.FetchFrom;
import io.ottla.actors.partition.state.mirror.SourceAnswer;
import io.ottla.actors.partition.state.mirror.SourceAnswer.Problem;
import io.ottla.storage.epoch.EpochEndOffset;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class SourceFetcherTest {
    private final MockSource source = new MockSource();
    private final Deque<Runnable> mailbox = new ArrayDeque<>();
    private final Map<Integer, SourceAnswer> answers = new HashMap<>();
    private long nowMs;
    private final SourceFetcher fetcher = new SourceFetcher(context(Long.MAX_VALUE));

    @Test
    void fetchesLargeResponsesAsAConsumerAndHoldsThemUntilReleased() {
        SourcePartition partition = ask(0, 50);
        run(1_000);

        assertThat(answers.get(0)).isInstanceOf(SourceAnswer.Batches.class);
        assertThat(source.fetches).hasSize(1);
        FetchRequestData fetch = source.fetches.get(0);
        assertThat(fetch.replicaId()).isEqualTo(-1);
        assertThat(fetch.maxBytes()).isEqualTo(16 << 20);
        assertThat(fetch.topics().get(0).topicId()).isEqualTo(MockSource.TOPIC_ID);
        assertThat(fetch.topics().get(0).partitions().get(0).lastFetchedEpoch()).isEqualTo(1);
        assertThat(source.heldResponses).isEqualTo(1);
        fetcher.remove(partition);
        assertThat(source.heldResponses).isZero();
    }

    @Test
    void readsTheSourcesCompactionAgainAfterABreak() {
        SourcePartition partition = ask(0, 89);
        run(1_000);
        assertThat(((SourceAnswer.Batches) answers.get(0)).tombstonesMs()).isEmpty();

        source.topicSettings = Map.of("cleanup.policy", "compact,delete", "delete.retention.ms", "100");
        run(10_000);
        fetcher.fetch(partition, new FetchFrom(90, 2, 0));
        run(1_000);
        assertThat(((SourceAnswer.Batches) answers.get(0)).tombstonesMs()).hasValue(100);
    }

    /** A mirror compacts no record that is younger than 30 s, so it must learn of the source's new policy within that time. */
    @Test
    void learnsThatTheSourceHasStoppedCompactingWhateverItsLagAndPauses() {
        for (int seed = 0; seed < 50; seed++) {
            Random random = new Random(seed);
            SourcePartition partition = ask(0, 90);
            boolean compacts = false;
            long changedMs = nowMs;
            for (int phase = 0; phase < 10; phase++) {
                if (phase == 0 || random.nextInt(3) == 0) {
                    compacts = !compacts;
                    source.topicSettings =
                            Map.of("cleanup.policy", compacts ? "compact" : "delete", "delete.retention.ms", "100");
                    changedMs = nowMs;
                }
                long offset = random.nextInt(4) == 0 ? 50 : 90;
                int pauseMs = random.nextInt(5) == 0 ? random.nextInt(15_000) : random.nextInt(2_000);
                for (long endMs = nowMs + random.nextInt(40_000); nowMs < endMs; run(pauseMs)) {
                    fetcher.fetch(partition, new FetchFrom(offset, 2, 0));
                    run(100);
                    if (!compacts && nowMs - changedMs >= 30_000) {
                        assertThat(((SourceAnswer.Batches) answers.get(0)).keepsAll())
                                .as("seed %d, phase %d", seed, phase)
                                .isTrue();
                    }
                }
            }
            fetcher.remove(partition);
        }
    }

    @Test
    void comparesEpochsBeforeItFetchesFromKafka21() {
        source.topicId = Uuid.ZERO_UUID;
        source.versions = Map.of(ApiKeys.FETCH, 10, ApiKeys.METADATA, 7, ApiKeys.OFFSET_FOR_LEADER_EPOCH, 2);
        SourcePartition partition = ask(0, 60);
        run(1_000);
        assertThat(answers.get(0)).isEqualTo(new SourceAnswer.Diverging(new EpochEndOffset(1, 50)));
        assertThat(source.fetches).isEmpty();

        fetcher.fetch(partition, new FetchFrom(50, 1, 0));
        run(1_000);

        assertThat(answers.get(0)).isInstanceOf(SourceAnswer.Batches.class);
    }

    @Test
    void namesTheRightThatOldBrokersDemandForEpochs() {
        Problem problem = SourceResponses.problem(Errors.CLUSTER_AUTHORIZATION_FAILED.code());
        assertThat(problem.reason()).contains("CLUSTER_ACTION");
    }

    @Test
    void refusesAnOlderBroker() {
        source.versions = Map.of(ApiKeys.FETCH, 8);
        ask(0, 50);

        expectProblem(Trouble.Kind.FAILED, "Kafka 2.1");
    }

    @Test
    void listsOffsetsAfterOutOfRange() {
        source.lie =
                data -> data.setErrorCode(Errors.OFFSET_OUT_OF_RANGE.code()).setHighWatermark(-1);
        ask(0, 5);
        run(1_000);

        assertThat(answers.get(0)).isEqualTo(new SourceAnswer.OutOfRange(40, 90));
    }

    @Test
    void checksTheClusterIdOnEveryNewConnection() {
        ask(1, 50);
        run(1_000);
        source.clusterId = "other-id";
        ask(0, 50);

        expectProblem(Trouble.Kind.SOURCE_CHANGED, "other-id");
    }

    @Test
    void stopsAtARecreatedTopic() {
        ask(0, 50);
        source.topicId = new Uuid(5, 5);

        expectProblem(Trouble.Kind.SOURCE_CHANGED, "recreated");
    }

    @Test
    void reportsOnlyALastingOutageAndRecovers() {
        source.reachable = false;
        SourcePartition partition = ask(0, 50);
        run(1_000);
        assertThat(answers).isEmpty();
        expectProblem(Trouble.Kind.SOURCE_LOST, "Connection refused");

        source.reachable = true;
        fetcher.fetch(partition, partition.position);
        run(5_000);

        assertThat(answers.get(0)).isInstanceOf(SourceAnswer.Batches.class);
    }

    @Test
    void triesAFailingConnectionOrLoginEveryTwoSecondsInTheEnd() {
        source.reachable = false;
        SourcePartition partition = ask(0, 50);
        run(10_000);
        source.connected.clear();

        for (int tenth = 0; tenth < 200; tenth++) {
            fetcher.fetch(partition, partition.position);
            run(100);
        }

        assertThat(source.connected).hasSize(10);
    }

    @Test
    void aSilentOrMisnamedPartitionStopsNoOther() {
        source.silentPartition = 1;
        source.lie = data -> data.partitionIndex() == 0 ? data.setPartitionIndex(99) : data;
        List.of(0, 1, 2, 8).forEach(number -> ask(number, 50));

        expectProblem(Trouble.Kind.SOURCE_LOST, "omits");
        assertThat(answers.get(2)).isInstanceOf(SourceAnswer.Batches.class);
        assertThat(answers.get(8)).isInstanceOf(SourceAnswer.Batches.class);
    }

    @Test
    void anOversizedResponseStopsOnlyItsPartition() {
        source.oversizedPartition = 0;
        ask(0, 50);
        SourcePartition ofSameLane = ask(8, 50);
        expectProblem(Trouble.Kind.FAILED, "too large");
        assertThat(answers.remove(8)).isInstanceOf(SourceAnswer.Batches.class);
        fetcher.fetch(ofSameLane, ofSameLane.position);
        run(1_000);
        assertThat(answers.get(8)).isInstanceOf(SourceAnswer.Batches.class);
    }

    @Test
    void connectsAnewWhenABrokerKeepsNamingNoLeader() {
        SourcePartition leaderless = ask(99, 50);
        for (int round = 0; round < 3; round++) {
            run(6_000);
            fetcher.fetch(leaderless, leaderless.position);
        }
        run(1_000);
        assertThat(source.connected).hasSize(2);
    }

    @Test
    void keepsToTheThrottle() {
        fetcher.configure(context(1_000));
        SourcePartition partition = ask(0, 50);

        while (nowMs < 10_000) {
            run(10);
            if (answers.remove(0) != null) {
                fetcher.fetch(partition, partition.position);
            }
        }

        assertThat(source.fetches).hasSizeBetween(8, 11);
    }

    @Test
    void tenThousandPartitionsSurviveAFlappingConnection() {
        source.partitions = 10_000;
        List<SourcePartition> all = IntStream.range(0, source.partitions)
                .mapToObj(number -> ask(number, 50))
                .toList();
        for (int flap = 0; flap < 3; flap++) {
            source.reachable = false;
            run(500);
            assertThat(answers).isEmpty();

            source.reachable = true;
            run(3_000);
            assertThat(answers.values()).hasSize(all.size()).hasOnlyElementsOfType(SourceAnswer.Batches.class);
            assertThat(source.heldResponses).isEqualTo(all.size());
            answers.clear();
            all.forEach(partition -> fetcher.fetch(partition, partition.position));
        }
        assertThat(source.connected).hasSizeLessThan(100);
    }

    private SourceContext context(long bytesPerSecond) {
        LinkSettings settings = LinkSettings.of(Map.of(
                "bootstrap.servers", "east:9092",
                "source.cluster.id", "east-id",
                "ottla.mirror.max.bytes.per.second", String.valueOf(bytesPerSecond)));
        return new SourceContext(settings, source, mailbox::add, () -> nowMs, problem -> {});
    }

    private SourcePartition ask(int number, long offset) {
        SourcePartition partition = new SourcePartition(
                new TopicPartition("orders", number), source.topicId, (answer, cuts) -> answers.put(number, answer));
        fetcher.fetch(partition, new FetchFrom(offset, 1, 0));
        return partition;
    }

    private void run(long durationMs) {
        for (long endMs = nowMs + durationMs; nowMs < endMs; nowMs += 10) {
            fetcher.advance();
            while (!mailbox.isEmpty()) {
                mailbox.remove().run();
            }
        }
    }

    private void expectProblem(Trouble.Kind kind, String reason) {
        run(10_000);
        assertThat(answers.get(0)).isInstanceOfSatisfying(Problem.class, problem -> {
            assertThat(problem.kind()).isEqualTo(kind);
            assertThat(problem.reason()).contains(reason);
        });
    }
}
