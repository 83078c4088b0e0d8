package io.ottla.tier.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.tier.store.Content;
import io.ottla.tier.store.DirectoryStore;
import io.ottla.tier.store.ObjectStore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayDeque;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UploadsTest implements Content {
    private static final String KEY = "cluster/topic/0/d/piece.log";

    private int sent;

    @Test
    void aPieceOfAFailedRoundIsSentAgainOnlyIfTheStoreHasLostIt(@TempDir Path folder) throws IOException {
        ObjectStore store = new DirectoryStore(folder);
        KeptUploads kept = new KeptUploads();
        for (int round = 0; round < 3; round++) {
            new Uploads(store, () -> {}, new ArrayDeque<>(), kept).putOnce(KEY, this);
        }
        assertThat(sent).isOne();

        store.delete(KEY);
        new Uploads(store, () -> {}, new ArrayDeque<>(), kept).putOnce(KEY, this);

        assertThat(sent).isEqualTo(2);
        assertThat(folder.resolve(KEY)).hasSize(length());
    }

    @Override
    public long length() {
        return 1 << 20;
    }

    @Override
    public InputStream open() {
        sent++;
        return new ByteArrayInputStream(new byte[(int) length()]);
    }
}
