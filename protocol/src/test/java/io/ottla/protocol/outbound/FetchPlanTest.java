package io.ottla.protocol.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.state.FetchFrom;
import io.ottla.limits.conventions.OwnField;
import io.ottla.protocol.fetch.Follower;
import io.ottla.protocol.outbound.connection.Frame;
import io.ottla.protocol.outbound.connection.FrameBuffers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class FetchPlanTest {
    private static final StoreLoads NO_LOADS = new StoreLoads(Optional::empty, () -> {});

    private static final Uuid TOPIC = new Uuid(5, 5);
    private static final int SESSION = 99;
    private static final long LONGEST_PAUSE_MS = 1_000;

    private FetchPlan plan = new FetchPlan(Throttle.NONE, NO_LOADS);
    private final FrameBuffers buffers = new FrameBuffers(1_000_000);
    private final Follows zero = new Follows(0);
    private final Follows one = new Follows(1);

    /** A follower, and what its actor was told. */
    private static final class Follows {
        private final TestInbox<Partition.Command> told = TestInbox.create();
        private final PartitionHandle handle;
        private final FollowedPartition place;

        Follows(int partition) {
            handle = new PartitionHandle(new TopicIdPartition(TOPIC, new TopicPartition("orders", partition)));
            handle.bind(told.getRef());
            place = new FollowedPartition(stream -> {}, Optional::empty, handle, 4);
        }
    }

    @Test
    void namesOnlyWhatHasChangedSinceTheLastRequest() {
        plan.startSession();
        fetch(zero, 10);
        fetch(one, 20);
        assertThat(offsets(next())).containsExactlyInAnyOrder(10L, 20L);
        answer(0, empty(0));

        fetch(one, 21);
        FetchRequestData second = next();

        assertThat(second.sessionId()).isEqualTo(SESSION);
        assertThat(second.sessionEpoch()).isEqualTo(1);
        assertThat(offsets(second)).containsExactly(21L);
        assertThat(plan.hasNews()).isFalse();
    }

    @Test
    void handsRecordsToTheFollowerAndWaitsForItToSayWhereToGoOn() {
        plan.startSession();
        fetch(zero, 10);
        next();

        answer(0, records(0));

        assertThat(plan.isAppending()).isTrue();
        assertThat(zero.told.receiveMessage()).isInstanceOf(Partition.FromLeader.class);
        zero.place.answerReceived();
        fetch(zero, 11);
        assertThat(plan.isAppending()).isFalse();
        assertThat(offsets(next())).containsExactly(11L);
    }

    @Test
    void keepsTheBufferOfRecordsInTheMailboxWhenTheFollowerReactsToAnEarlierAnswer() {
        plan.startSession();
        fetch(zero, 10);
        next();
        answer(0, empty(0).setLogStartOffset(5));
        next();
        answer(1, records(0));

        zero.place.answerReceived();
        wish(zero, FollowedPartition.Kind.WAIT_FOR_DISK);
        fetch(zero, 10);
        assertThat(buffers.usedBytes()).isPositive();
        assertThat(plan.hasNews()).isFalse();

        zero.place.answerReceived();
        fetch(zero, 11);
        assertThat(buffers.usedBytes()).isZero();
        assertThat(offsets(next())).containsExactly(11L);
    }

    @Test
    void takesTheRecordsOfAStalledFollowerBackUnlessItReadsThem() {
        plan.startSession();
        fetch(zero, 10);
        fetch(one, 20);
        next();
        answer(0, records(1));
        long ofOne = buffers.usedBytes();
        answer(0, records(0));
        assertThat(one.place.answerReceived()).isTrue();
        plan.withdrawFromStalled();
        assertThat(buffers.usedBytes()).isGreaterThan(ofOne);

        zero.handle.setStalled(true);
        one.handle.setStalled(true);
        plan.withdrawFromStalled();

        assertThat(buffers.usedBytes()).isPositive().isEqualTo(ofOne);
        zero.handle.setStalled(false);
        assertThat(zero.place.answerReceived()).isFalse();
        fetch(zero, 10);
        assertThat(offsets(next())).containsExactly(10L);
        answer(1, records(0));
        assertThat(zero.place.answerReceived()).isTrue();
    }

    @Test
    void takesAnOlderLeadersWatermarkForHowFarItHasCompacted() {
        plan.startSession();
        fetch(zero, 10);
        fetch(one, 20);
        next();

        answer(
                0,
                OwnField.put(
                        records(0).setHighWatermark(90),
                        ByteBuffer.allocate(8).putLong(40).array()));
        answer(0, records(1).setHighWatermark(90));

        assertThat(List.of(zero, one))
                .extracting(follows -> ((Partition.FromLeader) follows.told.receiveMessage()).replacedBelow())
                .containsExactly(40L, 90L);
    }

    @Test
    void takesRecordsThatOvertakeALoadFromTheStore() {
        plan.startSession();
        fetch(zero, 10);
        next();
        long load = zero.place.loading();

        answer(0, records(0));

        assertThat(((Partition.FromLeader) zero.told.receiveMessage()).records().sizeInBytes())
                .isPositive();
        assertThat(zero.place.isLoading(load)).isFalse();
    }

    @Test
    void dropsAnAnswerThatIsAboutAnEarlierOffset() {
        plan.startSession();
        fetch(zero, 10);
        next();
        answer(0, empty(1));
        fetch(zero, 5);
        next();

        answer(0, records(0));

        assertThat(zero.told.hasMessages()).isFalse();
    }

    /** A session's numbers turn after 2,147,483,647 requests; here after three. */
    @Test
    void aPartitionThatWasNamedBeforeTheNumbersTurnedStillGetsItsRecords() {
        plan = new FetchPlan(Throttle.NONE, NO_LOADS, epoch -> epoch == 3 ? 1 : epoch + 1);
        plan.startSession();
        fetch(zero, 10);
        for (int i = 0; i < 4; i++) {
            next();
            answer(i, empty(1));
        }
        assertThat(next().sessionEpoch()).isEqualTo(1);

        answer(4, records(0));

        assertThat(zero.told.hasMessages()).isTrue();
    }

    /** Who waits for the throttle is asked about again, and goes on as soon as it is lifted. */
    @Test
    void aPartitionThatIsHeldBackAsksTheThrottleAgain() {
        AtomicLong waitMs = new AtomicLong(500);
        plan = new FetchPlan(
                new Throttle() {
                    @Override
                    public long waitMs(FollowedPartition place) {
                        return waitMs.get();
                    }

                    @Override
                    public void moved(FollowedPartition place, long bytes) {}
                },
                NO_LOADS);
        plan.startSession();
        fetch(zero, 10);

        plan.retry(500);
        assertThat(plan.hasNews()).isFalse();
        assertThat(plan.nextRetryMs()).hasValue(1_000);

        waitMs.set(0);
        plan.retry(1_000);
        assertThat(offsets(next())).containsExactly(10L);
    }

    @Test
    void tellsAFollowerTheWatermarkWithoutWaitingForIt() {
        plan.startSession();
        fetch(zero, 10);
        next();

        answer(0, empty(0).setHighWatermark(7));

        assertThat(((Partition.FromLeader) zero.told.receiveMessage()).highWatermark())
                .isEqualTo(7);
        assertThat(plan.isAppending()).isFalse();
    }

    @Test
    void asksAgainAfterAPauseWhenTheLeaderRefuses() {
        plan.startSession();
        fetch(zero, 10);
        next();

        answer(0, empty(0).setErrorCode(Errors.NOT_LEADER_OR_FOLLOWER.code()));

        assertThat(zero.told.hasMessages()).isFalse();
        assertThat(plan.hasNews()).isFalse();
        long due = plan.nextRetryMs().orElseThrow();
        plan.retry(due - 1);
        assertThat(plan.hasNews()).isFalse();
        plan.retry(due);
        assertThat(offsets(next())).containsExactly(10L);
    }

    @Test
    void forgetsWhoIsNoLongerFollowedHere() {
        plan.startSession();
        fetch(zero, 10);
        fetch(one, 20);
        next();
        answer(0, empty(0));

        wish(zero, FollowedPartition.Kind.CLOSE);

        FetchRequestData request = next();
        assertThat(request.forgottenTopicsData())
                .singleElement()
                .satisfies(topic -> assertThat(topic.partitions()).containsExactly(0));
        wish(one, FollowedPartition.Kind.CLOSE);
        assertThat(plan.isEmpty()).isTrue();
    }

    @Test
    void aSlowDiskIsNotWaitedFor() {
        plan.startSession();
        fetch(zero, 10);
        next();
        answer(0, records(0));

        zero.place.answerReceived();
        wish(zero, FollowedPartition.Kind.WAIT_FOR_DISK);

        assertThat(plan.isAppending()).isFalse();
        assertThat(plan.hasNews()).isFalse();
        fetch(zero, 11);
        assertThat(offsets(next())).containsExactly(11L);
    }

    @Test
    void namesEverythingAgainOnANewConnection() {
        plan.startSession();
        fetch(zero, 10);
        fetch(one, 20);
        next();
        answer(0, records(0));

        plan.startSession();

        FetchRequestData request = next();
        assertThat(request.sessionEpoch()).isZero();
        assertThat(offsets(request)).containsExactly(20L);
        zero.place.answerReceived();
        fetch(zero, 11);
        assertThat(offsets(next())).containsExactly(11L);
    }

    @Test
    void asksLessAndLessOftenForRecordsThatTheFollowerCannotUse() {
        plan.startSession();
        fetch(zero, 10);
        for (int request = 0; request < 4; request++) {
            next();
            answer(request, records(0));
            zero.place.answerReceived();
            zero.place.fetchLater(new FetchFrom(10, 3, 0));
            take(zero);

            assertThat(plan.nextRetryMs()).hasValue(20L << request);
            plan.retry(LONGEST_PAUSE_MS);
        }
    }

    private void fetch(Follows follows, long offset) {
        follows.place.fetch(new FetchFrom(offset, 3, 0));
        take(follows);
    }

    private void wish(Follows follows, FollowedPartition.Kind kind) {
        if (kind == FollowedPartition.Kind.CLOSE) {
            follows.place.close();
        } else {
            follows.place.waitForDisk();
        }
        take(follows);
    }

    private void take(Follows follows) {
        plan.take(follows.place, follows.place.takeWish().orElseThrow(), 0, LONGEST_PAUSE_MS);
    }

    private FetchRequestData next() {
        return plan.nextRequest(new Follower(2, 8), new FollowerLimits(1, 1000, 100, 500, 30_000, LONGEST_PAUSE_MS));
    }

    private void answer(int request, FetchResponseData.PartitionData data) {
        FetchResponseData response = new FetchResponseData().setSessionId(SESSION);
        response.responses()
                .add(new FetchResponseData.FetchableTopicResponse()
                        .setTopicId(TOPIC)
                        .setPartitions(List.of(data)));
        Frame frame = Objects.requireNonNull(buffers.take(10, this));
        plan.answered(request, response, frame, 0, LONGEST_PAUSE_MS);
        frame.release();
    }

    private static FetchResponseData.PartitionData empty(int partition) {
        return new FetchResponseData.PartitionData()
                .setPartitionIndex(partition)
                .setRecords(MemoryRecords.EMPTY);
    }

    private static FetchResponseData.PartitionData records(int partition) {
        return empty(partition)
                .setRecords(MemoryRecords.withRecords(
                        Compression.NONE, new SimpleRecord("value".getBytes(StandardCharsets.UTF_8))));
    }

    private static List<Long> offsets(FetchRequestData request) {
        return request.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .map(FetchRequestData.FetchPartition::fetchOffset)
                .toList();
    }
}
