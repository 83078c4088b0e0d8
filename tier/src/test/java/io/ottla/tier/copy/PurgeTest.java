package io.ottla.tier.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.tier.format.Keys;
import io.ottla.tier.store.Content;
import io.ottla.tier.store.DirectoryStore;
import io.ottla.tier.store.ObjectStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PurgeTest {
    private static final Keys KEYS = new Keys("cluster");
    private static final String FOLDER = KEYS.topic(new Uuid(1, 1));
    private static final long WEEK_MS = 7 * 24 * 3_600_000L;

    private ObjectStore store;

    @BeforeEach
    void open(@TempDir Path folder) {
        store = new DirectoryStore(folder);
    }

    private List<String> sweep(long nowMs, long keepMs) throws IOException {
        new Purge(store).ofLateWrites(KEYS, id -> false, Instant.ofEpochMilli(nowMs), keepMs);
        return store.folders(KEYS.clusterId());
    }

    @Test
    void aMarkerGoesWhenItIsOldAndTakesLateWritesAlong() throws IOException {
        new Purge(store).ofTopic(List.of(FOLDER));

        assertThat(sweep(0, WEEK_MS)).hasSize(1);
        assertThat(sweep(WEEK_MS - 1, WEEK_MS)).hasSize(1);
        assertThat(sweep(WEEK_MS, -1)).hasSize(1);
        store.put(FOLDER + "/0/d/late", Content.of(new byte[1]));
        assertThat(sweep(WEEK_MS, WEEK_MS)).isEmpty();
    }

    @Test
    void aMarkerAgesFromItsFirstSweep() throws IOException {
        store.put(Keys.deleted(FOLDER), Content.of("deleted\n".getBytes(StandardCharsets.UTF_8)));

        assertThat(sweep(5 * WEEK_MS, WEEK_MS)).hasSize(1);
        assertThat(sweep(6 * WEEK_MS - 1, WEEK_MS)).hasSize(1);
        assertThat(sweep(6 * WEEK_MS, WEEK_MS)).isEmpty();
    }

    @Test
    void aFolderWithoutTheMarkerStays() throws IOException {
        store.put(FOLDER + "/0/d/piece", Content.of(new byte[1]));

        assertThat(sweep(WEEK_MS, 0)).hasSize(1);
    }
}
