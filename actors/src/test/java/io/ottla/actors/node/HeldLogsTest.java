package io.ottla.actors.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HeldLogsTest {
    private static final TopicIdPartition FIRST = new TopicIdPartition(Uuid.randomUuid(), 0, "first");
    private static final TopicIdPartition SECOND = new TopicIdPartition(Uuid.randomUuid(), 12, "second");

    @TempDir
    Path folder;

    @BeforeEach
    void holdTwoLogs() {
        try (HeldLogs held = HeldLogs.read(folder, -1)) {
            assertThat(held.all()).isEmpty();
            held.begin(7, Set.of(FIRST), Set.of());
            held.put(SECOND, HeldLogs.State.WHOLE);
        }
    }

    @Test
    void theNextProcessKnowsTheLogsAfterACrashAndAfterACleanShutdown() {
        assertThat(read(-1)).contains(Set.of(FIRST, SECOND));
        assertThat(read(7)).contains(Set.of(FIRST, SECOND));
    }

    @Test
    void aDeletedLogIsNotMissingAfterACrash() {
        try (HeldLogs held = HeldLogs.read(folder, -1)) {
            held.remove(SECOND);
        }

        assertThat(read(-1)).contains(Set.of(FIRST));
    }

    @Test
    void aLogCountsAsMissingUntilItIsCreatedAnew() {
        try (HeldLogs held = HeldLogs.read(folder, -1)) {
            held.begin(8, Set.of(), Set.of(FIRST, SECOND));
            held.put(SECOND, HeldLogs.State.WHOLE);
        }

        try (HeldLogs held = HeldLogs.read(folder, 8)) {
            assertThat(held.all()).contains(Map.of(FIRST, HeldLogs.State.MISSING, SECOND, HeldLogs.State.WHOLE));
        }
    }

    @Test
    void aLogThatWasNeverFlushedStaysForgottenWhenTheStartIsCutShort() {
        try (HeldLogs held = HeldLogs.read(folder, -1)) {
            held.neverFlushed(Set.of(SECOND.topicPartition()));
        }

        assertThat(read(7)).contains(Set.of(FIRST));
    }

    @Test
    void aListThatAnOlderVersionDidNotKeepUpTellsNothing() {
        assertThat(read(9)).isEmpty();
    }

    @Test
    void aTornLineIsLeftOutAndADamagedOneVoidsTheList() throws IOException {
        Files.writeString(file(), "torn", StandardOpenOption.APPEND);
        assertThat(read(-1)).contains(Set.of(FIRST, SECOND));

        Files.writeString(file(), "\n", StandardOpenOption.APPEND);
        assertThat(read(-1)).isEmpty();
    }

    @Test
    void zerosCostOnlyTheirLinesAfterACrashAndVoidTheListAfterACleanShutdown() throws IOException {
        TopicIdPartition third = new TopicIdPartition(Uuid.randomUuid(), 3, "third");
        String tail = "torn" + "\0".repeat(4_096) + "OLE\n" + third.topicId() + " third 3 WHOLE\n";
        Files.writeString(file(), tail, StandardOpenOption.APPEND);

        assertThat(read(-1)).contains(Set.of(FIRST, SECOND, third));
        assertThat(read(7)).isEmpty();
    }

    @Test
    void aListThatCannotBeWrittenIsDeleted() throws IOException {
        Files.createDirectory(folder.resolve("held-logs.next"));

        try (HeldLogs held = HeldLogs.read(folder, -1)) {
            held.begin(8, Set.of(FIRST), Set.of());
            held.put(SECOND, HeldLogs.State.WHOLE);
        }

        assertThat(file()).doesNotExist();
    }

    @Test
    void theFileDoesNotGrowWithLogsThatComeAndGo() throws IOException {
        try (HeldLogs held = HeldLogs.read(folder, -1)) {
            held.begin(8, Set.of(FIRST), Set.of());
            for (int partition = 0; partition < 3_000; partition++) {
                TopicIdPartition passing = new TopicIdPartition(SECOND.topicId(), partition, "second");
                held.put(passing, HeldLogs.State.WHOLE);
                held.remove(passing);
            }
        }

        assertThat(Files.readAllLines(file())).hasSizeLessThan(1_100);
        assertThat(read(-1).orElseThrow()).contains(FIRST);
    }

    private Optional<Set<TopicIdPartition>> read(long cleanShutdownEpoch) {
        try (HeldLogs held = HeldLogs.read(folder, cleanShutdownEpoch)) {
            return held.all().map(Map::keySet);
        }
    }

    private Path file() {
        return folder.resolve("held-logs");
    }
}
