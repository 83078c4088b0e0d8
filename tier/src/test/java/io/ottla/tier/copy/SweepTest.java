package io.ottla.tier.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.tier.format.Entry;
import io.ottla.tier.format.Keys;
import io.ottla.tier.format.Manifest;
import io.ottla.tier.format.Stamp;
import io.ottla.tier.format.TierCodec;
import io.ottla.tier.format.TopicFacts;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.state.StoreHistory;
import io.ottla.tier.store.Content;
import io.ottla.tier.store.DirectoryStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Writer 1 leads in epoch 5, and has committed version 2 with the offsets 0 to 99 in epoch 4. */
class SweepTest {
    private static final String FOLDER = "cluster/topic/0";

    private Indexes indexes;
    private TierPointer pointer;
    private long drawn;

    @BeforeEach
    void commit(@TempDir Path store) throws IOException {
        indexes = Indexes.uncached(new DirectoryStore(store));
        pointer = round(2, 4, 1);
    }

    private TierPointer round(long version, int leaderEpoch, int writer) throws IOException {
        Entry entry =
                new Entry(0, 100, 1, 0, 0, Keys.stem(FOLDER, Stamp.drawn(version, leaderEpoch, writer, ++drawn)), 1, 0);
        for (String key : entry.keys()) {
            indexes.store().put(key, Content.of(new byte[1]));
        }
        Manifest manifest = new Manifest(
                new TopicFacts("orders", 1, 1, Map.of()), 0, 0, 100, List.of(), List.of(), List.of(entry), List.of());
        String key = Keys.manifest(FOLDER, Stamp.drawn(version, leaderEpoch, writer, ++drawn));
        indexes.store().put(key, Content.of(TierCodec.encode(manifest)));
        return indexes.catalog(key).pointer();
    }

    private Sweep sweep() {
        return new Sweep(indexes, FOLDER, () -> pointer, () -> new StoreHistory.Leader(5, 0, OptionalInt.of(1)));
    }

    private List<String> keys() throws IOException {
        List<String> keys = new ArrayList<>();
        indexes.store().list(FOLDER, object -> keys.add(object.key()));
        return keys;
    }

    @ParameterizedTest
    @CsvSource({"2, 5, 1", "1, 6, 2", "1, 5, 2", "3, 5, 2", "3, 3, 2"})
    void aManifestThatThisClusterCannotHaveWrittenStopsEveryDeletion(long version, int epoch, int writer)
            throws IOException {
        String foreign = round(version, epoch, writer).manifest().orElseThrow().key();
        pointer = pointer.advancedTo(100);

        assertThat(sweep().run(List.of(), 0, () -> {}).objection())
                .get()
                .asString()
                .contains(foreign, "a copy of the cluster");
        assertThat(keys()).hasSize(6);
    }

    @ParameterizedTest
    @CsvSource({"2, 3", "2, 4", "1, 3"})
    void aRivalOfAnEarlierTermStaysUntilTheLogStartHasPassedIt(long version, int epoch) throws IOException {
        round(version, epoch, 2);

        assertThat(sweep().run(List.of(), 0, () -> {}).objection()).isEmpty();
        assertThat(keys()).hasSize(6);

        pointer = pointer.advancedTo(100);
        sweep().run(List.of(), 0, () -> {});
        assertThat(keys()).hasSize(3);
    }

    @Test
    void aFailedRoundOfTheSameTermGoes() throws IOException {
        round(2, 4, 1);

        sweep().run(List.of(), 0, () -> {});

        assertThat(keys()).hasSize(3).contains(pointer.manifest().orElseThrow().key());
    }

    @Test
    void aDeletedTopicsNextVersionIsAnotherClustersOnceTheCommittedOneIsGone() throws IOException {
        round(3, 4, 1);
        assertThat(sweep().history().mayBeUsedByAnother()).isFalse();

        round(3, 5, 1);
        assertThat(sweep().history().mayBeUsedByAnother()).isTrue();
        assertThat(sweep().history().isUsedByAnother(pointer)).isFalse();

        indexes.store().delete(pointer.manifest().orElseThrow().key());
        assertThat(sweep().history().isUsedByAnother(pointer)).isTrue();
    }

    /** A late listing hid version 2 from the sweep after version 3, and then the journal went back to version 2. */
    @Test
    void aCommittedManifestWhoseRecordsAreGoneIsReportedAndTheNextVersionStays() throws IOException {
        String piece =
                keys().stream().filter(key -> key.endsWith(".log")).findAny().orElseThrow();
        round(3, 4, 1);
        indexes.store().delete(piece);

        assertThat(sweep().run(List.of(), 0, () -> {}).hole()).get().asString().contains("offsets 0 to 99");
        assertThat(keys()).hasSize(5);
    }
}
