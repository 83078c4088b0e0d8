package io.ottla.storage;

import static io.ottla.storage.Fixture.NOW;
import static io.ottla.storage.Fixture.PARTITION;
import static io.ottla.storage.Fixture.TOPIC_ID;
import static io.ottla.storage.Fixture.append;
import static io.ottla.storage.Fixture.batch;
import static io.ottla.storage.Fixture.idempotent;
import static io.ottla.storage.Fixture.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.append.AppendContext;
import io.ottla.storage.append.AppendResult;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.directory.FoundLog;
import io.ottla.storage.directory.FutureLog;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.simulated.FileAccess;
import java.nio.file.Path;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What may be done to a log, and to a copy of it, in which of its states. */
class LogLifecycleTest extends LogFixture {
    private static final TopicIdPartition REPLICA = new TopicIdPartition(TOPIC_ID, PARTITION);
    private static final Path OTHER = Path.of("/other");

    private final LogDirectory other = LogDirectory.open(disk, OTHER, LogDirectoryOptions.DEFAULT);

    @BeforeEach
    void appendOne() {
        append(log, batch("a"));
    }

    @Test
    void anOpenLogIsNeitherOpenedAgainNorTakenForAStaleOne() {
        FoundLog found = directory.find(REPLICA).orElseThrow();

        assertThatThrownBy(() -> Fixture.open(directory, log.config())).hasMessageContaining("is open");
        assertThatThrownBy(() -> directory.deleteFound(found)).hasMessageContaining("is open");
        assertThatThrownBy(() -> directory.setAside(found)).hasMessageContaining("is open");
        assertThat(read(log.view(), 0)).containsExactly("0=a");
    }

    @Test
    void aClosedLogTakesNothingAndCanBeSetAside() {
        log.close();
        log.abandon();

        assertThatThrownBy(() -> append(log, batch("b"))).hasMessageContaining("the log is CLOSED");
        directory.setAside(directory.find(REPLICA).orElseThrow());
        assertThat(disk.exists(FOLDER)).isFalse();
    }

    @ParameterizedTest(name = "open: {0}")
    @ValueSource(booleans = {true, false})
    void aReplicaIsDeletedWhetherOrNotItIsOpen(boolean open) {
        if (!open) {
            directory.close();
            directory = Fixture.directory(disk);
        }
        assertThat(directory.deleteIfThere(new TopicIdPartition(new Uuid(1, 1), PARTITION)))
                .isEmpty();

        directory.deleteIfThere(REPLICA).orElseThrow().run();

        assertThat(disk.files()).noneMatch(file -> file.toString().endsWith(SegmentFiles.LOG));
        assertThat(directory.found()).isEmpty();
    }

    @Test
    void aDuplicateIsAnsweredWithTheTimeOfItsFirstAppend() {
        configure(config -> config.timestampType(TimestampType.LOG_APPEND_TIME));
        append(log, idempotent(7, 0, 0, "v"));

        AppendResult again = log.appendAsLeader(idempotent(7, 0, 0, "v"), AppendContext.client(1, NOW + 5));

        assertThat(again).isEqualTo(new AppendResult.Appended(1, 1, NOW, 0, true, 0, 1));
    }

    @Test
    void aCopyTakesNothingTwice() {
        FutureLog copy = copy();

        assertThat(copy.read(log.view(), 1_000)).isEmpty();
        assertThat(copy.append(Fixture.bytes(log.view()), NOW)).isZero();
    }

    @ParameterizedTest(name = "written again: {0}")
    @ValueSource(booleans = {true, false})
    void aCopyTakesNothingOfARangeThatIsCutWhileItIsRead(boolean writtenAgain) {
        FutureLog copy = copy();
        append(log, batch("b"));
        disk.beforeNext(FileAccess.READ, SegmentFiles.LOG, file -> {
            log.truncateTo(1);
            if (writtenAgain) {
                append(log, batch("c"));
            }
        });

        assertThat(copy.read(log.view(), 1_000)).isEmpty();
    }

    private FutureLog copy() {
        FutureLog copy = other.futures().create(PARTITION, TOPIC_ID, log.config(), log.view(), NOW);
        copy.append(copy.read(log.view(), 1_000).orElseThrow(), NOW);
        return copy;
    }
}
