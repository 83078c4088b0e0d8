package io.ottla.tier.saved;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.tier.format.Keys;
import io.ottla.tier.store.DirectoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SavedStatesTest {
    @TempDir
    Path folder;

    private SavedStates states;
    private final List<String> notes = new ArrayList<>();

    @BeforeEach
    void open() throws IOException {
        states = new SavedStates(new DirectoryStore(folder), new Keys("cluster"));
    }

    private void save(String storeId, long timeMs) throws IOException {
        states.save(storeId, timeMs, writer -> writer.add(new StatePart.Untiered("topic", List.of())));
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }

    @Test
    void aLargeStateComesBackInItsOrderFromSmallObjects() throws IOException {
        List<StatePart.SchemaRecord> records = IntStream.range(0, 500)
                .mapToObj(n -> new StatePart.SchemaRecord(
                        "k" + n, Optional.of("ü".repeat(10_000)).filter(text -> n % 50 > 0), n))
                .toList();
        states.save("s", 1, writer -> {
            for (StatePart.SchemaRecord one : records) {
                writer.add(one);
            }
        });

        List<StatePart.SchemaRecord> read = new ArrayList<>();
        StateIndex index = states.newest(notes::add).orElseThrow();
        states.visit(index, StateIndex.Kind.SCHEMAS, part -> read.addAll(part.schemas()));
        assertThat(read).isEqualTo(records);
        assertThat(index.parts()).hasSize(5);
    }

    @Test
    void threeAreKeptWhateverTheClockSaysAndADamagedOneIsPassedOver() throws IOException {
        for (long timeMs = 9; timeMs >= 5; timeMs--) {
            save("s", timeMs);
        }
        assertThat(files()).hasSize(6);
        assertThat(states.newest(notes::add).orElseThrow().savedMs()).isEqualTo(5);

        Files.writeString(files().get(4), "damaged, and long enough");
        assertThat(states.newest(notes::add).orElseThrow().savedMs()).isEqualTo(6);
        assertThat(notes).singleElement().asString().contains("wrong checksum");
    }

    private boolean saveLacking(long timeMs, long lackedMs) throws IOException {
        return states.save("s", timeMs, new SavedStates.Source() {
            @Override
            public void fill(StateWriter writer) throws IOException {
                writer.add(new StatePart.Untiered("topic", List.of()));
            }

            @Override
            public boolean lacksPartOf(StateIndex earlier) {
                return earlier.savedMs() == lackedMs;
            }
        });
    }

    @Test
    void aStateWithSomethingForgottenStaysUntilThatIsBackOrGivenUp() throws IOException {
        save("s", 1);
        for (long timeMs = 2; timeMs <= 9; timeMs++) {
            assertThat(saveLacking(timeMs, 1)).isTrue();
        }
        assertThat(states.keptAndNewest("s")).extracting(StateIndex::savedMs).containsExactly(9L, 1L);

        assertThat(saveLacking(10, 9)).isTrue();
        assertThat(states.keptAndNewest("s")).extracting(StateIndex::savedMs).containsExactly(10L, 9L);

        states.release("s");
        assertThat(saveLacking(11, 9)).isFalse();
        assertThat(files()).hasSize(6);
    }

    @Test
    void failedAttemptsDisplaceNothingAndDoNotPileUp() throws IOException {
        save("s", 1);
        for (int attempt = 0; attempt < 10; attempt++) {
            assertThatThrownBy(() -> states.save("s", 2, writer -> {
                        writer.add(new StatePart.Untiered("topic", List.of()));
                        writer.add(new StatePart.Group("group", false, List.of(), Map.of()));
                        throw new IOException("a coordinator is down");
                    }))
                    .hasMessageContaining("coordinator");
        }

        assertThat(states.newest(notes::add).orElseThrow().savedMs()).isEqualTo(1);
        assertThat(files()).hasSize(4);
    }

    @Test
    void aNewClusterWithTheOldIdDeletesNothingOfTheOldOne() throws IOException {
        for (int round = 0; round < 6; round++) {
            save("old", 1);
        }
        for (int round = 0; round < 5; round++) {
            save("new", 2);
        }

        assertThat(states.newest(notes::add).orElseThrow().savedMs()).isEqualTo(1);
        assertThat(notes).singleElement().asString().contains("several clusters");
        assertThat(states.newestExcept("old", notes::add).orElseThrow().savedMs())
                .isEqualTo(2);
        assertThat(states.newestExcept("new", notes::add).orElseThrow().savedMs())
                .isEqualTo(1);
    }
}
