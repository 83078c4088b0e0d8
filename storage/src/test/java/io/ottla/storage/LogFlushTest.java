package io.ottla.storage;

import static io.ottla.storage.Fixture.NOW;
import static io.ottla.storage.Fixture.SMALL;
import static io.ottla.storage.Fixture.append;
import static io.ottla.storage.Fixture.appendMany;
import static io.ottla.storage.Fixture.batch;
import static io.ottla.storage.Fixture.directory;
import static io.ottla.storage.Fixture.flush;
import static io.ottla.storage.Fixture.newLog;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.config.LogConfig;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.simulated.InMemoryDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogFlushTest {
    @Test
    void voidsAFlushThatATruncationOvertook() {
        PartitionLog log = newLog(SMALL);
        appendMany(log, 50);
        FlushTicket ticket = log.prepareFlush(NOW);

        log.truncateTo(20);
        appendMany(log, 30);
        ticket.force();

        assertThat(log.flushed(ticket)).isFalse();
        assertThat(log.flushedOffset()).isZero();
        flush(log);
        assertThat(log.flushedOffset()).isEqualTo(50);
        log.truncateTo(10);
        assertThat(log.flushedOffset()).isEqualTo(10);
    }

    @Test
    void saysWhenAFlushIsDue() {
        PartitionLog log = newLog(LogConfig.builder().flushMessages(2).build());
        assertThat(log.isFlushDue(NOW)).isFalse();
        append(log, batch("a"));
        assertThat(log.isFlushDue(NOW)).isFalse();
        append(log, batch("b"));
        assertThat(log.isFlushDue(NOW)).isTrue();
        flush(log);
        assertThat(log.isFlushDue(NOW)).isFalse();
    }

    @Test
    void checksAfterACrashWhatATruncationMadePossibleAgain() {
        InMemoryDisk disk = new InMemoryDisk();
        LogDirectory directory = Fixture.directory(disk);
        PartitionLog log = Fixture.open(directory, SMALL);
        appendMany(log, 50);
        flush(log);
        directory.checkpoint();

        log.truncateTo(5);
        appendMany(log, 45);
        disk.processGone();

        assertThat(Fixture.open(Fixture.directory(disk), SMALL).flushedOffset()).isLessThanOrEqualTo(5);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 50})
    void aLogThatIsOnlyReadNeedsNoFlushAfterAnyCleanStop(int records) {
        InMemoryDisk disk = new InMemoryDisk();
        LogConfig durable = LogConfig.builder().flushMessages(1).build();
        try (LogDirectory directory = Fixture.directory(disk)) {
            appendMany(Fixture.open(directory, durable), records);
        }

        for (int start = 1; start <= 3; start++) {
            try (LogDirectory directory = Fixture.directory(disk)) {
                PartitionLog log = Fixture.open(directory, durable);
                assertThat(log.flushedOffset()).as("start " + start).isEqualTo(records);
                assertThat(log.isFlushDue(NOW)).isFalse();
            }
        }
    }

    @Test
    void flushesOnlySealedSegmentsAfterARoll() {
        PartitionLog log = newLog(SMALL);
        while (!log.isFlushDue(NOW)) {
            appendMany(log, 1);
        }

        FlushTicket ticket = log.prepareDueFlush(NOW);
        ticket.force();
        log.flushed(ticket);

        assertThat(log.flushedOffset()).isEqualTo(log.view().logEndOffset() - 1);
        assertThat(log.isFlushDue(NOW)).isFalse();
        log.updateConfig(LogConfig.builder().flushMessages(1).build());
        assertThat(log.prepareDueFlush(NOW).endOffset()).isEqualTo(log.view().logEndOffset());
    }

    @Test
    void flushesABusyLogEveryFewSecondsAndLeavesAQuietOneAlone() {
        PartitionLog log = newLog(LogConfig.builder().build());
        long later = NOW + WriteBehind.INTERVAL_MS;
        appendMany(log, 10);
        assertThat(log.isFlushDue(later)).isFalse();

        String large = "x".repeat(1 << 18);
        for (long bytes = 0; bytes < WriteBehind.MIN_BYTES; bytes += large.length()) {
            Fixture.append(log, Fixture.batch(large));
        }

        assertThat(log.isFlushDue(later - 1)).isFalse();
        assertThat(log.isFlushDue(later)).isTrue();
        assertThat(log.prepareDueFlush(later).endOffset()).isEqualTo(log.view().logEndOffset());
        assertThat(log.isFlushDue(later)).isFalse();
    }
}
