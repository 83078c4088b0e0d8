package io.ottla.storage;

import static io.ottla.storage.Fixture.NOW;
import static io.ottla.storage.Fixture.batch;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.ottla.storage.disk.DiskErrors;
import io.ottla.storage.segment.PartitionFolder;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.simulated.FileAccess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** What a replica does to give up records that its leader lacks (safety rules R1 and R12). */
class LastingCutsTest extends LogFixture {
    /** The watermark's checkpoint would otherwise pass the old records off as committed. */
    @ParameterizedTest
    @ValueSource(longs = {0, 1, 2, 3})
    void recordsThatWereCutDoNotReturnWithAPowerFailure(long cutAt) {
        followAndFlushFour();
        log.truncateTo(cutAt);
        follow(at(cutAt, 2, batch("new")));
        commitAll();
        directory.checkpoint();

        disk.powerGone();
        reopen();

        assertThat(log.view().logEndOffset()).isEqualTo(cutAt);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 2, 3})
    void aCutForcesNothingAndTheNextFlushMakesItLast(long cutAt) {
        followAndFlushFour();
        List<Path> forced = new ArrayList<>();
        disk.beforeNext(FileAccess.FORCE, SegmentFiles.LOG, forced::add);

        log.truncateTo(cutAt);

        assertThat(forced).isEmpty();
        assertThat(log.isFlushDue(NOW)).isTrue();
        FlushTicket ticket = log.prepareDueFlush(NOW);
        ticket.force();
        log.flushed(ticket);
        assertThat(log.hasUnforcedCut()).isFalse();
        disk.powerGone();
        reopen();
        assertThat(log.view().logEndOffset()).isEqualTo(cutAt);
    }

    @Test
    void aFlushFromBeforeTheCutDoesNotCount() {
        followAndFlushFour();
        FlushTicket early = log.prepareFlush(NOW);
        early.force();

        log.truncateTo(3);
        log.flushed(early);

        assertThat(log.hasUnforcedCut()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 2, 3})
    void theCutOfAKilledProcessIsForcedBeforeTheNextEpoch(long cutAt) {
        followAndFlushFour();
        log.truncateTo(cutAt);
        reopen();

        log.startLeaderEpoch(2);

        disk.powerGone();
        reopen();
        assertThat(log.view().logEndOffset()).isEqualTo(cutAt);
    }

    private void followAndFlushFour() {
        follow(at(0, 1, batch("old")), at(1, 1, batch("old")));
        roll();
        follow(at(2, 1, batch("old")), at(3, 1, batch("old")));
        Fixture.flush(log);
    }

    @Test
    void theWarningNamesTheOffsetsTheFolderAndTheWayToReadIt() {
        follow(at(0, 1, batch("a")), at(1, 1, batch("b")), at(2, 1, batch("c")));
        Logger logger = (Logger) LoggerFactory.getLogger(KeptRecords.class);
        ListAppender<ILoggingEvent> logged = new ListAppender<>();
        logged.start();
        logger.addAppender(logged);
        logger.setLevel(Level.WARN);
        try {
            log.cuts().truncateTo(2, 2, NOW);
            log.cuts().truncateTo(1, 2, NOW);
        } finally {
            logger.setLevel(null);
            logger.detachAppender(logged);
        }

        assertThat(logged.list).hasSize(1);
        assertThat(logged.list.get(0).getFormattedMessage())
                .contains(
                        "offsets from 1 to 1",
                        "-stray",
                        "ottla.unclaimed.logs.retention.ms",
                        PartitionFolder.HOW_TO_READ_STRAY);
    }

    @Test
    void committedRecordsAreNotCutWhileThereIsNoRoomToKeepThem() {
        follow(at(0, 1, batch("a")), at(1, 1, batch("b")));
        disk.setCapacity(disk.usedBytes());

        assertThatThrownBy(() -> log.cuts().truncateTo(1, 2, NOW)).matches(DiskErrors::isShortage);

        reopen();
        assertThat(Fixture.read(log.view(), 0)).containsExactly("0=a", "1=b");
    }
}
