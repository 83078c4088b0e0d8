package io.ottla.connect.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.connect.state.FailedRuns;
import java.io.UncheckedIOException;
import java.net.SocketException;
import java.sql.SQLException;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.connect.errors.ConnectException;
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
                memory.sent();
            }
            verdict = memory.failed(run == 'L' ? Optional.empty() : Optional.of("" + Character.toLowerCase(run)))
                    .verdict();
        }
        assertThat(verdict.isPresent()).isEqualTo(ends);
    }

    @Test
    void aLongRunBeginsANewSeriesAndALimitOfZeroEndsNone() {
        FailedRuns two = FailedRuns.NONE.and("a", 0).and("a", 0);

        assertThat(two.and("a", 600_000).count()).isEqualTo(1);
        assertThat(two.and("a", 599_999).verdict(3)).isPresent();
        assertThat(two.and("a", 0).verdict(0)).isEmpty();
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
                        new TimeoutException("no broker"),
                        new ProducerFencedException("moved")))
                .allSatisfy(lost ->
                        assertThat(FailureCause.of(new ConnectException(lost))).isEmpty());
    }
}
