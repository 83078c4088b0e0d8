package io.ottla.protocol.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.stream.Attributes;
import akka.stream.OverflowStrategy;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.SinkQueueWithCancel;
import akka.stream.javadsl.Source;
import akka.stream.javadsl.SourceQueueWithComplete;
import akka.util.ByteString;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.metadata.MetadataCache;
import io.ottla.actors.node.extension.OutboundContext;
import io.ottla.actors.partition.LeaderFeed;
import io.ottla.actors.partition.MoveRates;
import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.state.FetchFrom;
import io.ottla.actors.partition.state.FetchTrouble;
import io.ottla.protocol.outbound.connection.Delivery;
import io.ottla.protocol.outbound.connection.Frame;
import io.ottla.protocol.outbound.connection.FrameBuffers;
import io.ottla.protocol.outbound.connection.Sockets;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The conversation with a leader that the test plays; clock and timers stand still until the test moves them. */
class FetchLoopTest {
    /** No leader is registered in these tests, so no stream connects. */
    static final Sockets NO_SOCKETS = (system, target, memory) -> {
        throw new AssertionError("connected to " + target);
    };

    private static final Uuid TOPIC = new Uuid(5, 5);
    private static final int LEADER = 1;
    private static final int LEADER_EPOCH = 4;
    private static final short VERSION = 18;
    private static final int SESSION = 99;
    private static final int NEW = 0;
    private static final int BUSY = 1;

    private static final BrokerSettings SETTINGS =
            BrokerSettings.of(Map.of("replica.fetch.response.max.bytes", "2147483647"));

    /** Longer than the first pause after a refusal, and not as long as the second. */
    private static final Duration AFTER_THE_PAUSE = Duration.ofMillis(30);

    private final ActorTestKit kit = ActorTestKit.create(ManualTime.config());
    private final ManualTime timers = ManualTime.get(kit.system());
    private final ScheduledExecutorService loopTimers = Executors.newSingleThreadScheduledExecutor();
    private final AtomicLong clockMs = new AtomicLong();
    private final FrameBuffers buffers = new FrameBuffers(1_000_000);
    private final LeaderStream stream = new LeaderStream(
            new OutboundContext(
                    kit.system(),
                    "cluster-id",
                    2,
                    new MetadataCache(),
                    () -> SETTINGS,
                    lost -> {},
                    new MoveRates(),
                    clockMs::get),
            NO_SOCKETS,
            new LeaderStream.Among(LEADER, 0, 1),
            Throttle.NONE,
            buffers,
            Optional::empty);
    private final TestInbox<Partition.Command> toldBusy = TestInbox.create();
    private final List<LeaderFeed> places = new ArrayList<>();
    private final Deque<Integer> unanswered = new ArrayDeque<>();
    private SourceQueueWithComplete<Delivery> responses;
    private SinkQueueWithCancel<ByteString> requests;

    /** A leader that has refused the new partition, because it has not heard yet that it leads, and has answered for the busy one. */
    @BeforeEach
    void refuseTheNewPartition() {
        follow(NEW);
        follow(BUSY);
        var ends = Source.<Delivery>queue(8, OverflowStrategy.fail())
                .viaMat(new FetchLoop(stream), Keep.left())
                .toMat(Sink.queue(), Keep.both())
                .addAttributes(Attributes.apply(new Sockets.Timers(loopTimers)))
                .run(kit.system());
        responses = ends.first();
        requests = ends.second();
        assertThat(nextRequest()).containsExactlyInAnyOrder(NEW, BUSY);
        answer(partition(NEW).setErrorCode(Errors.NOT_LEADER_OR_FOLLOWER.code()), partition(BUSY));
        assertThat(nextRequest()).isEmpty();
        assertThat(toldBusy.getAllReceived()).hasSize(1);
    }

    @AfterEach
    void end() {
        kit.shutdownTestKit();
        loopTimers.shutdownNow();
    }

    @Test
    void asksAgainInTimeForAPartitionThatWasRefusedHoweverBusyOthersAre() {
        // Answers come closer together than timers tick: none of them ever fires.
        for (Duration passed = Duration.ZERO; passed.compareTo(AFTER_THE_PAUSE) < 0; passed = passed.plusMillis(1)) {
            clockMs.addAndGet(1);
            answer(partition(BUSY));
            if (nextRequest().contains(NEW)) {
                return;
            }
        }
        throw new AssertionError("not asked again within " + AFTER_THE_PAUSE);
    }

    @Test
    void asksAgainInTimeForAPartitionThatWasRefusedWhileNothingElseHappens() {
        clockMs.addAndGet(AFTER_THE_PAUSE.toMillis());
        timers.timePasses(AFTER_THE_PAUSE);

        assertThat(nextRequest()).containsExactly(NEW);
    }

    @Test
    void doesNotAskAgainBeforeThePauseIsOver() {
        clockMs.addAndGet(1);
        timers.timePasses(Duration.ofMillis(1));

        answer(partition(BUSY));

        assertThat(nextRequest()).isEmpty();
    }

    /** The leader would count on a follower that it has not heard the end of. */
    @Test
    void tellsTheLeaderOfTheLastFollowersEndBeforeItEnds() throws Exception {
        places.forEach(LeaderFeed::close);

        List<Integer> forgotten = new ArrayList<>();
        while (forgotten.size() < 2) {
            readRequest().forgottenTopicsData().forEach(topic -> forgotten.addAll(topic.partitions()));
            if (forgotten.size() < 2) {
                // Told of one end alone; a leader answers the fetch that is parked when the next one comes.
                answer();
            }
        }
        assertThat(forgotten).containsExactlyInAnyOrder(NEW, BUSY);
        assertThat(requests.pull().toCompletableFuture().get(60, TimeUnit.SECONDS))
                .isEmpty();
    }

    /** The actor system's ticks are longer than that: here they never come. */
    @Test
    void waitsForFollowersThatAppendNoLongerThanItMeansTo() {
        answer(partition(BUSY)
                .setRecords(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[] {1}))));
        places.get(NEW).fetch(new FetchFrom(11, 3, 0));

        assertThat(nextRequest()).containsExactly(NEW);

        places.get(NEW).fetch(new FetchFrom(12, 3, 0));
        assertThat(nextRequest()).as("the timer is set again").containsExactly(NEW);
    }

    /** Followers here append more slowly than the leader sends. */
    @Test
    void aLeaderWhoseResponseWaitsForMemoryIsNotTakenForSilent() {
        clockMs.addAndGet(60_000);
        stream.reading(false);
        timers.timePasses(Duration.ofSeconds(60));

        assertThat(nextRequest()).containsExactly(NEW);
        answer(partition(BUSY));
        await().until(toldBusy::hasMessages);
    }

    @Test
    void replicatesWithTheLargestResponseSizeSetting() {
        answer(partition(BUSY)
                .setRecords(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[] {1}))));

        assertThat(readRequest().maxBytes()).isEqualTo(250_000);
        assertThat(toldBusy.getAllReceived()).hasSize(1);
    }

    @Test
    void timesASilentLeaderOutByTheMonotonicClock() {
        clockMs.addAndGet(60_000);
        timers.timePasses(Duration.ofSeconds(5));

        await().until(responses.watchCompletion().toCompletableFuture()::isDone);
    }

    @Test
    void endsAConnectionThatHasBroughtOnlyErrorsForSomeSeconds() {
        answer(refused(BUSY));
        assertThat(nextRequest()).isEmpty();

        clockMs.addAndGet(ErrorStreak.LIMIT_MS);
        answer();

        assertThat(requests.pull().toCompletableFuture())
                .failsWithin(Duration.ofSeconds(20))
                .withThrowableThat()
                .withMessageContaining("only errors for 5000 ms: the leader answers NOT_LEADER_OR_FOLLOWER");
    }

    @Test
    void keepsAConnectionOnWhichAnIdlePartitionIsServedAndReportsTheRefusedOne() {
        for (int round = 0; round < 3; round++) {
            clockMs.addAndGet(ErrorStreak.LIMIT_MS);
            answer();
            assertThat(nextRequest()).containsExactly(NEW);
            answer(refused(NEW));
            assertThat(nextRequest()).isEmpty();
        }

        assertThat(places.get(NEW).trouble())
                .isEqualTo(new FetchTrouble(0, "the leader answers NOT_LEADER_OR_FOLLOWER"));
        assertThat(places.get(BUSY).trouble()).isNull();
    }

    @Test
    void aRefusedPartitionIsWellOnceTheLeaderHasNothingToSayAboutIt() {
        clockMs.addAndGet(AFTER_THE_PAUSE.toMillis());
        answer();
        assertThat(nextRequest()).containsExactly(NEW);
        assertThat(places.get(NEW).trouble()).isNotNull();

        answer();
        assertThat(nextRequest()).isEmpty();

        assertThat(places.get(NEW).trouble()).isNull();
    }

    @Test
    void reportsASilentLeaderUntilItAnswers() {
        // The stream's own attempts to connect fail meanwhile; the answer makes it forget them.
        timers.timePasses(Duration.ofMillis(4_999));
        answer();
        assertThat(nextRequest()).isEmpty();

        clockMs.addAndGet(5_000);
        timers.timePasses(Duration.ofMillis(1));
        await().untilAsserted(() -> assertThat(places.get(BUSY).trouble())
                .isEqualTo(new FetchTrouble(500, "no answer from the leader's node")));

        answer();

        await().until(() -> places.get(BUSY).trouble() == null);
    }

    private static FetchResponseData.PartitionData refused(int partition) {
        return partition(partition).setErrorCode(Errors.NOT_LEADER_OR_FOLLOWER.code());
    }

    private void follow(int partition) {
        PartitionHandle handle =
                new PartitionHandle(new TopicIdPartition(TOPIC, new TopicPartition("orders", partition)));
        handle.bind((partition == BUSY ? toldBusy : TestInbox.<Partition.Command>create()).getRef());
        LeaderFeed place = stream.open(LEADER_EPOCH, handle);
        place.fetch(new FetchFrom(10, 3, 0));
        places.add(place);
    }

    /** The partitions that the next request names. */
    private List<Integer> nextRequest() {
        List<Integer> named = new ArrayList<>();
        readRequest()
                .topics()
                .forEach(topic -> topic.partitions().forEach(partition -> named.add(partition.partition())));
        return named;
    }

    private FetchRequestData readRequest() {
        ByteBuffer bytes = received();
        bytes.getInt();
        ByteBufferAccessor reader = new ByteBufferAccessor(bytes);
        RequestHeaderData header = new RequestHeaderData(reader, ApiKeys.FETCH.requestHeaderVersion(VERSION));
        unanswered.add(header.correlationId());
        return new FetchRequestData(reader, VERSION);
    }

    private ByteBuffer received() {
        try {
            return requests.pull()
                    .toCompletableFuture()
                    .get(20, TimeUnit.SECONDS)
                    .orElseThrow()
                    .toByteBuffer();
        } catch (Exception e) {
            throw new AssertionError("no request", e);
        }
    }

    /** Answers the oldest request. */
    private void answer(FetchResponseData.PartitionData... partitions) {
        FetchResponseData body = new FetchResponseData().setSessionId(SESSION);
        body.responses()
                .add(new FetchResponseData.FetchableTopicResponse()
                        .setTopicId(TOPIC)
                        .setPartitions(List.of(partitions)));
        ByteString head = bytes(MessageUtil.toByteBufferAccessor(
                new ResponseHeaderData().setCorrelationId(unanswered.remove()),
                ApiKeys.FETCH.responseHeaderVersion(VERSION)));
        ByteString answer = head.concat(bytes(MessageUtil.toByteBufferAccessor(body, VERSION)));
        Frame frame = buffers.take(answer.size(), this);
        frame.buffer().put(answer.toArray()).flip();
        Delivery delivery = new Delivery(frame);
        frame.release();
        responses.offer(delivery);
    }

    private static ByteString bytes(ByteBufferAccessor written) {
        return ByteString.fromByteBuffer(written.buffer());
    }

    private static FetchResponseData.PartitionData partition(int partition) {
        return new FetchResponseData.PartitionData()
                .setPartitionIndex(partition)
                .setRecords(MemoryRecords.EMPTY);
    }
}
