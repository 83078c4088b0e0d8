package io.ottla.coordinators.delivery.state;

import static io.ottla.coordinators.delivery.state.AcknowledgementType.ACCEPT;
import static io.ottla.coordinators.delivery.state.AcknowledgementType.RELEASE;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.coordinators.share.StateCodec;
import io.ottla.coordinators.share.state.Drops;
import io.ottla.coordinators.share.state.StateRequest;
import io.ottla.coordinators.share.state.TestState;
import io.ottla.limits.conventions.HandledLetters.Range;
import io.ottla.limits.conventions.HandledLetters.Source;
import io.ottla.limits.conventions.LetterCall;
import io.ottla.limits.conventions.LetterCall.Answer;
import io.ottla.limits.conventions.LetterCall.Kind;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/** The calls on dead letters in one share partition, which has finished its first 100,000 jobs. */
class RedrivesTest {
    private static final Source LETTERS = new Source(new Uuid(5, 5), 0);
    private static final int FINISHED = 100_000;

    private final TestQueue queue = new TestQueue(FINISHED).sync();
    private long logStart;

    RedrivesTest() {
        queue.logEnd = FINISHED;
    }

    private Answer call(long letter, long job, Kind kind) {
        var call = new LetterCall(LETTERS, new Range(letter, letter), job, kind);
        return queue.partition
                .redrive(List.of(call), logStart, queue.receipts::add, queue.nowMs)
                .getFirst();
    }

    private List<String> fetch() {
        return queue.fetch("worker", 500, false);
    }

    @Test
    void aJobComesOnceWithAFreshCountAndNoFinishedOneWithIt() {
        assertThat(call(0, 17, Kind.REDRIVE)).isEqualTo(Answer.DONE);
        assertThat(fetch()).as("before that is stored").isEmpty();
        queue.sync().failOver();

        assertThat(fetch()).containsExactly("17-17/1");
        queue.say("worker", 17, 17, ACCEPT);
        queue.coordinator = queue.coordinator.afterCompaction();
        queue.failOver();

        assertThat(call(0, 17, Kind.REDRIVE)).isEqualTo(Answer.HANDLED_BEFORE);
        assertThat(queue.sync().coordinator.stored().startOffset()).isEqualTo(FINISHED);
    }

    @Test
    void aDismissalIsStoredAndOutlastsAReset() {
        call(0, 17, Kind.DISMISS);
        queue.sync().coordinator.call(new StateRequest.Initialize(TestState.ID, 2, FINISHED));
        queue.coordinator = queue.coordinator.afterCompaction();
        queue.failOver();

        assertThat(call(0, 17, Kind.REDRIVE)).isEqualTo(Answer.HANDLED_BEFORE);
        queue.sync();
        assertThat(fetch()).isEmpty();
    }

    @Test
    void smallWritesKeepTheHandledLetters() {
        LongStream.range(0, 100).forEach(letter -> call(letter, 2 * letter, Kind.REDRIVE));
        queue.sync();
        fetch();

        queue.say("worker", 10, 10, RELEASE);

        assertThat(queue.coordinator.afterCompaction().stored().handled().firstOpen(LETTERS))
                .isEqualTo(100);
    }

    @Test
    void aJobThatTheLogHasLostNeedsItsLettersCopy() {
        logStart = 50;

        assertThat(call(0, 17, Kind.REDRIVE)).isEqualTo(Answer.GONE);
        assertThat(call(0, 17, Kind.REDRIVE_COPY)).isEqualTo(Answer.DONE);
        queue.sync().failOver();
        queue.partition.logStartsAt(logStart, queue.nowMs);

        assertThat(queue.sync().partition.letterOf(17)).contains(new Redrives.Place(LETTERS, 0));
        assertThat(figures().waiting()).isOne();
        assertThat(figures().drops()).isEqualTo(Drops.NONE);

        queue.partition.letterIsGone(17, queue.nowMs);
        queue.partition.logStartsAt(logStart, queue.nowMs);
        queue.sync();
        assertThat(figures().drops()).isEqualTo(new Drops(0, 0, 1));
    }

    private QueueFigures figures() {
        return QueueFigures.of(queue.coordinator.stored(), logStart, FINISHED, 0, queue.rules(), queue.wallMs());
    }

    @Test
    void aLetterStaysOpenWhileItsOffsetIsUnfinished() {
        assertThat(call(0, FINISHED, Kind.REDRIVE)).isEqualTo(Answer.UNFINISHED);
        assertThat(call(1, 17, Kind.REDRIVE)).isEqualTo(Answer.DONE);
        assertThat(call(2, 17, Kind.REDRIVE)).isEqualTo(Answer.UNFINISHED);

        assertThat(queue.sync()
                        .coordinator
                        .stored()
                        .handled()
                        .books()
                        .getFirst()
                        .ranges())
                .containsExactly(new Range(1, 1));
    }

    @Test
    void aRedrivenJobGoesBeforeTheWaitingOnesOfItsKey() {
        queue.byKey = true;
        queue.keys = _ -> "a";
        queue.logEnd = FINISHED + 2;
        assertThat(fetch()).containsExactly("100000-100000/1");

        call(0, 17, Kind.REDRIVE);
        queue.say("worker", FINISHED, FINISHED, ACCEPT);

        assertThat(fetch()).containsExactly("17-17/1");
        assertThat(queue.fetch("worker", 1, true)).isEmpty();
        queue.say("worker", 17, 17, ACCEPT);
        assertThat(fetch()).containsExactly("100001-100001/1");
    }

    @Test
    void theBoundsKeepTheStateSmallAndLeaveAWayOn() {
        LongStream.range(0, 10_000)
                .forEach(letter ->
                        assertThat(call(letter, 3 * letter, Kind.REDRIVE)).isEqualTo(Answer.DONE));
        assertThat(call(10_000, 1, Kind.REDRIVE)).isEqualTo(Answer.NO_ROOM);
        LongStream.range(1, 2_000)
                .forEach(gap ->
                        assertThat(call(10_000 + 2 * gap, 1, Kind.DISMISS)).isEqualTo(Answer.DONE));
        assertThat(call(50_000, 1, Kind.DISMISS)).isEqualTo(Answer.TOO_MANY_GAPS);

        assertThat(StateCodec.encode(queue.sync().coordinator.stored())).hasSizeLessThan(200_000);
        assertThat(call(10_000, 1, Kind.DISMISS)).isEqualTo(Answer.DONE);
    }
}
