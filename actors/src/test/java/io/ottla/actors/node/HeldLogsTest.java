package io.ottla.actors.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.controller.state.TopicPlace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HeldLogsTest {
    private static final TopicPlace FIRST = new TopicPlace(Uuid.randomUuid(), 0);
    private static final TopicPlace SECOND = new TopicPlace(Uuid.randomUuid(), 12);

    @TempDir
    Path folder;

    @BeforeEach
    void holdTwoLogs() {
        try (HeldLogs held = HeldLogs.read(folder, -1)) {
            assertThat(held.all()).isEmpty();
            held.begin(7, Set.of(FIRST), Set.of());
            held.add(SECOND);
        }
    }

    @Test
    void theNextProcessKnowsTheLogsAfterACrashAndAfterACleanShutdown() {
        assertThat(read(-1)).contains(Set.of(FIRST, SECOND));
        assertThat(read(7)).contains(Set.of(FIRST, SECOND));
    }

    @Test
    void aLogCountsAsMissingUntilItIsCreatedAnew() {
        try (HeldLogs held = HeldLogs.read(folder, -1)) {
            held.begin(8, Set.of(), Set.of(FIRST, SECOND));
            held.add(SECOND);
        }

        try (HeldLogs held = HeldLogs.read(folder, 8)) {
            assertThat(held.all().orElseThrow())
                    .hasSize(2)
                    .filteredOn(held::isMissing)
                    .containsExactly(FIRST);
        }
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
    void aListThatCannotBeWrittenIsDeleted() throws IOException {
        Files.createDirectory(folder.resolve("held-logs.next"));

        try (HeldLogs held = HeldLogs.read(folder, -1)) {
            held.begin(8, Set.of(FIRST), Set.of());
            held.add(SECOND);
        }

        assertThat(file()).doesNotExist();
    }

    @Test
    void theFileDoesNotGrowWithLogsThatComeAndGo() throws IOException {
        try (HeldLogs held = HeldLogs.read(folder, -1)) {
            held.begin(8, Set.of(FIRST), Set.of());
            for (int partition = 0; partition < 3_000; partition++) {
                TopicPlace passing = new TopicPlace(SECOND.topicId(), partition);
                held.add(passing);
                held.remove(passing);
            }
        }

        assertThat(Files.readAllLines(file())).hasSizeLessThan(1_100);
        assertThat(read(-1).orElseThrow()).contains(FIRST);
    }

    private Optional<Set<TopicPlace>> read(long cleanShutdownEpoch) {
        try (HeldLogs held = HeldLogs.read(folder, cleanShutdownEpoch)) {
            return held.all();
        }
    }

    private Path file() {
        return folder.resolve("held-logs");
    }
}
