package io.ottla.connect.task;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.connect.state.Culprit;
import io.ottla.connect.state.FailedRuns;
import io.ottla.connect.state.FailedRuns.Writing;
import java.io.UncheckedIOException;
import java.net.SocketException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TaskMemoryTest {

    /** A letter is a cause, and a capital a run that wrote. {@code L} is a lost connection. */
    @ParameterizedTest
    @CsvSource({"AAA, true", "ALALA, true", "BAAA, true", "AABA, false", "AAaA, false", "aaaaa, false", "LLLLL, false"})
    void restartsEndAfterThreeRunsThatWroteAndFailedAlike(String runs, boolean ends) {
        TaskMemory memory = new TaskMemory(3);
        Optional<String> verdict = Optional.empty();
        for (char run : runs.toCharArray()) {
            assertThat(verdict).isEmpty();
            if (Character.isUpperCase(run)) {
                memory.polled(record(Map.of("at", 1), "a"));
                memory.sent();
            }
            verdict = memory.failed(run == 'L' ? Optional.empty() : Optional.of("" + Character.toLowerCase(run)))
                    .verdict();
        }
        assertThat(verdict.isPresent()).isEqualTo(ends);
    }

    @Test
    void aSinkRestartsForAsLongAsARowIsLockedAndThenTakesWholeBatches() {
        TaskMemory memory = new TaskMemory(3);
        SQLException locked = new SQLException("canceling statement due to lock timeout", "55P03");

        for (int run = 0; run < 10; run++) {
            memory.wrote();
            memory.blame(new Culprit("offsets 0 to 9", List.of(new Culprit.Span("t", 0, 9))));
            assertThat(memory.failed(FailureCause.of(new IllegalStateException(locked)))
                            .verdict())
                    .isEmpty();
        }
        assertThat(memory.suspect()).isEmpty();
    }

    @Test
    void restartsEndOnlyIfTheRunsBeginAlike() {
        assertThat(ends(run -> record(Map.of("at", 1), run))).as("one offset").isTrue();
        assertThat(ends(run -> record(Map.of("at", run), "a")))
                .as("offsets that go on")
                .isFalse();
        assertThat(ends(run -> record(Map.of("lsn", run, "snapshot", "INITIAL"), run)))
                .as("Debezium 3's snapshot")
                .isTrue();
        assertThat(ends(run -> record(Map.of("lsn", run, "snapshot", true), run)))
                .as("Debezium 2's snapshot")
                .isTrue();
        assertThat(ends(run -> record(Map.of("lsn", run, "snapshot", false), "a")))
                .as("no snapshot")
                .isFalse();
        assertThat(ends(run -> record(null, new byte[] {1})))
                .as("one value without an offset")
                .isTrue();
        assertThat(ends(run -> record(Map.of(), run))).as("a queue").isFalse();
    }

    private static boolean ends(IntFunction<SourceRecord> first) {
        TaskMemory memory = new TaskMemory(3);
        for (int run = 0; run < 3; run++) {
            memory.polled(first.apply(run));
            memory.polled(record(Map.of("later", run), run));
            memory.sent();
            var unused = memory.failed(Optional.of("a"));
        }
        return memory.verdict().isPresent();
    }

    private static SourceRecord record(@Nullable Map<String, ?> offset, Object value) {
        return new SourceRecord(Map.of("table", "orders"), offset, "orders", null, value);
    }

    @Test
    void theNodeHearsWhenASnapshotHasEnded() {
        List<Boolean> heard = new ArrayList<>();
        TaskMemory memory = new TaskMemory(
                3,
                FailedRuns.NONE,
                (runs, writing) -> heard.add(requireNonNull(writing).inSnapshot()));

        for (boolean inSnapshot : List.of(true, true, false, false)) {
            memory.polled(record(Map.of("snapshot", inSnapshot), "a"));
            memory.sent();
        }

        assertThat(heard).containsExactly(true, false);
    }

    @Test
    void aLongRunBeginsANewSeriesUnlessItEndsInASnapshotAndALimitOfZeroEndsNone() {
        Writing streaming = new Writing(0, false);
        FailedRuns two = FailedRuns.NONE.and(run("a", streaming, 0)).and(run("a", streaming, 0));

        assertThat(two.and(run("a", streaming, 600_000)).count()).isEqualTo(1);
        assertThat(two.and(run("a", streaming, 599_999)).verdict(3)).isPresent();
        assertThat(two.and(run("a", new Writing(0, true), 86_400_000)).verdict(3))
                .isPresent();
        assertThat(two.and(run("a", streaming, 0)).verdict(0)).isEmpty();
    }

    @Test
    void aCauseIsTheSameWhateverItsMessageAndALostConnectionIsNone() {
        assertThat(Stream.of("row 1", "row 2")
                        .map(row -> FailureCause.of(new ConnectException(row, new SQLException(row, "22001"))))
                        .distinct())
                .singleElement()
                .asString()
                .contains("java.sql.SQLException at ");
        assertThat(Stream.of(
                        new UncheckedIOException(new SocketException("reset")),
                        new SQLException("the server stops", "57P01"),
                        new SQLException("canceling statement due to statement timeout", "57014"),
                        new TimeoutException("no broker"),
                        new ProducerFencedException("moved")))
                .allSatisfy(lost ->
                        assertThat(FailureCause.of(new ConnectException(lost))).isEmpty());
    }

    @Test
    void theThirdFailureOnOneRecordEndsRestartsIfOthersWereWrittenAgain() {
        TaskMemory sink = new TaskMemory(3);

        assertThat(failOn(sink, 0, 99, false)).isEmpty();
        assertThat(failOn(sink, 91, 91, true)).isEmpty();
        assertThat(sink.failed(Optional.of("no record")).verdict()).isEmpty();
        assertThat(failOn(sink, 91, 91, false)).get().asString().contains("3 times");
    }

    @Test
    void outagesOtherRecordsAndALimitOfZeroKeepASinkRestarting() {
        TaskMemory waiting = new TaskMemory(3);
        TaskMemory moving = new TaskMemory(3);
        TaskMemory endless = new TaskMemory(0);
        for (int run = 0; run < 10; run++) {
            assertThat(failOn(waiting, 7, 7, run == 0)).isEmpty();
            assertThat(failOn(moving, run, run, true)).isEmpty();
            assertThat(failOn(endless, 7, 7, true)).isEmpty();
        }
    }

    private static Optional<String> failOn(TaskMemory task, long first, long last, boolean wrote) {
        if (wrote) {
            task.wrote();
        }
        task.blame(new Culprit("", List.of(new Culprit.Span("t-0", first, last))));
        return task.failed(Optional.of("refused")).verdict();
    }

    private static FailedRuns.Run run(String cause, Writing writing, long writingMs) {
        return new FailedRuns.Run(cause, false, true, writing, writingMs);
    }
}
