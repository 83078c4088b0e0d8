package io.ottla.tier.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.partition.Tiering;
import io.ottla.storage.batch.BatchIdentity;
import io.ottla.storage.epoch.EpochStart;
import io.ottla.storage.segment.BatchRange;
import io.ottla.tier.format.Entry;
import io.ottla.tier.format.Keys;
import io.ottla.tier.format.Manifest;
import io.ottla.tier.format.Stamp;
import io.ottla.tier.format.Summary;
import io.ottla.tier.format.TierCodec;
import io.ottla.tier.format.TopicFacts;
import io.ottla.tier.store.ObjectStore;
import io.ottla.tier.store.SideBySide;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;

class LoaderTest {
    private static final String FOLDER = "cluster/topic/0";
    private static final int ENTRIES = 3_000;
    private static final int THREADS = 32;

    private final Map<String, byte[]> objects = new HashMap<>();
    private final CountDownLatch together = new CountDownLatch(THREADS);

    /** The first reads of pieces end only when enough of them are under way. */
    private final ObjectStore store = (ObjectStore) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {ObjectStore.class}, (proxy, method, arguments) -> {
                if (Keys.isPiece((String) arguments[0])) {
                    together.countDown();
                    assertThat(together.await(30, TimeUnit.SECONDS))
                            .as("reads side by side")
                            .isTrue();
                }
                ((OutputStream) arguments[arguments.length - 1]).write(objects.get(arguments[0]));
                return null;
            });

    private final Indexes indexes = new Indexes(store, new IndexCache(() -> 1 << 20));
    private final Loader loader = new Loader(indexes, new SideBySide(THREADS));

    /** Entries of one record each. Epoch 3 begins at offset 0, and epoch 5 at offset 100. */
    private TierPointer stored() throws IOException {
        List<Entry> all = new ArrayList<>();
        for (int offset = 0; offset < ENTRIES; offset++) {
            byte[] piece = Utils.toArray(
                    MemoryRecords.withRecords(offset, Compression.NONE, new SimpleRecord(offset, new byte[100]))
                            .buffer());
            CRC32C checksum = new CRC32C();
            checksum.update(piece);
            byte[] summary = TierCodec.encode(new Summary(
                    List.of(new Summary.Chunk(
                            0, new BatchRange(offset, offset + 1, 0, piece.length, offset, (int) checksum.getValue()))),
                    List.of(),
                    new byte[0]));
            String stem = Keys.stem(FOLDER, new Stamp(1, 0, offset));
            objects.put(Keys.piece(stem, 0), piece);
            objects.put(Keys.summary(stem), summary);
            all.add(new Entry(offset, offset + 1, piece.length, offset, offset, stem, 1, TierCodec.checksum(summary)));
        }
        String key = Keys.manifest(FOLDER, new Stamp(1, 0, 0));
        objects.put(
                key,
                TierCodec.encode(new Manifest(
                        new TopicFacts("t", 1, 1, Map.of()),
                        0,
                        0,
                        ENTRIES,
                        List.of(new EpochStart(3, 0), new EpochStart(5, 100)),
                        List.of(),
                        all,
                        List.of())));
        return indexes.catalog(key).pointer();
    }

    @Test
    void smallEntriesAreReadSideBySideAndInOrder() throws IOException {
        BackupRecords records = new BackupRecords(loader, stored(), 7);
        List<Long> offsets = new ArrayList<>();
        for (var next = records.next(); next.isPresent(); next = records.next()) {
            offsets.add(next.get().offset());
        }

        assertThat(offsets).isEqualTo(LongStream.range(7, ENTRIES).boxed().toList());
    }

    @Test
    void aLogWithOtherRecordsIsNotContinued() throws IOException {
        TierPointer copy = stored();

        assertThat(loader.load(copy, 100, tail(3, 99, 0))).isPresent();
        assertThat(loader.load(copy, 150, tail(5, 149, 0))).isPresent();
        assertThat(loader.load(copy, 150, tail(3, 149, 0)))
                .as("a deposed leader's last records")
                .isEmpty();
        assertThat(loader.load(copy, 150, tail(9, 149, 0))).as("written since").isEmpty();
        assertThat(loader.load(copy, 150, tail(5, 149, 1)))
                .as("written since, in an epoch that was given out twice")
                .isEmpty();
        assertThat(loader.load(copy, ENTRIES + 50, tail(3, ENTRIES - 1, 0)))
                .as("longer than the copy")
                .isEmpty();
    }

    /** With a first byte of 0, the batch is the stored one. */
    private Tiering.Tail tail(int epoch, long offset, int firstByte) {
        while (together.getCount() > 0) {
            together.countDown();
        }
        byte[] value = new byte[100];
        value[0] = (byte) firstByte;
        MemoryRecords batch = MemoryRecords.withRecords(offset, Compression.NONE, new SimpleRecord(offset, value));
        return new Tiering.Tail(epoch, BatchIdentity.from(offset, batch.buffer()));
    }
}
