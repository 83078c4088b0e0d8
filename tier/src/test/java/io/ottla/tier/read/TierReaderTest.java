package io.ottla.tier.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.metadata.tier.TierEvent;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.metadata.tier.TiersImage;
import io.ottla.storage.ReadResult;
import io.ottla.storage.RemoteLog;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskReserve;
import io.ottla.storage.segment.BatchRange;
import io.ottla.storage.simulated.InMemoryDisk;
import io.ottla.tier.format.Entry;
import io.ottla.tier.format.Keys;
import io.ottla.tier.format.Manifest;
import io.ottla.tier.format.Stamp;
import io.ottla.tier.format.Summary;
import io.ottla.tier.format.TierCodec;
import io.ottla.tier.format.TopicFacts;
import io.ottla.tier.store.ObjectStore;
import io.ottla.tier.store.Priority;
import io.ottla.tier.store.StoreException;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.zip.CRC32C;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

/** A reader in one thread. All jobs that wait run as one wave, which stands for the time of one request. */
class TierReaderTest implements ReadContext {
    private static final TopicIdPartition ID = new TopicIdPartition(new Uuid(1, 1), 0, "t");
    private static final String FOLDER = "cluster/topic/0";
    private static final int MIB = 1 << 20;

    private final Map<String, byte[]> objects = new HashMap<>();
    private final List<Runnable> jobs = new ArrayList<>();
    private final IndexCache indexes = new IndexCache(() -> Long.MAX_VALUE);
    private final InMemoryDisk disk = new InMemoryDisk();
    private TierReader reader;
    private RemoteLog log;
    private TierPointer pointer;
    private int gets;
    private int waves;
    private boolean storeIsDown;
    private long uptimeMs;

    /** Stores entries of one record each, whose timestamps are their offsets. */
    private void store(int entries, int valueBytes, long cacheBytes) throws IOException {
        List<Entry> all = new ArrayList<>();
        for (int offset = 0; offset < entries; offset++) {
            ByteBuffer batch = MemoryRecords.withRecords(
                            offset, Compression.NONE, new SimpleRecord(offset, new byte[valueBytes]))
                    .buffer();
            byte[] piece = new byte[batch.remaining()];
            batch.get(piece);
            CRC32C checksum = new CRC32C();
            checksum.update(piece);
            BatchRange range = new BatchRange(offset, offset + 1, 0, piece.length, offset, (int) checksum.getValue());
            byte[] summary =
                    TierCodec.encode(new Summary(List.of(new Summary.Chunk(0, range)), List.of(), new byte[0]));
            String stem = Keys.stem(FOLDER, new Stamp(1, 0, offset));
            objects.put(Keys.piece(stem, 0), piece);
            objects.put(Keys.summary(stem), summary);
            all.add(new Entry(offset, offset + 1, piece.length, offset, offset, stem, 1, TierCodec.checksum(summary)));
        }
        Manifest manifest =
                new Manifest(new TopicFacts("t", 1, 1, Map.of()), 0, 0, entries, List.of(), List.of(), all, List.of());
        String key = Keys.manifest(FOLDER, new Stamp(1, 0, 0));
        objects.put(key, TierCodec.encode(manifest));
        pointer = indexes(Priority.READ).catalog(key).pointer();
        reader = new TierReader(this, indexes, new CacheFolder(disk, Path.of("/cache"), cacheBytes));
        log = reader.records(ID, pointer);
        gets = 0;
    }

    private void wave() {
        List<Runnable> due = List.copyOf(jobs);
        jobs.clear();
        due.forEach(Runnable::run);
        waves++;
    }

    private boolean reads(long offset, long localStart) {
        for (int attempt = 0; attempt < 10; attempt++) {
            if (log.read(offset, MIB, Long.MAX_VALUE, true, localStart) instanceof ReadResult.Read) {
                return true;
            }
            wave();
        }
        return false;
    }

    private void read(int from, int to, long localStart) {
        for (int offset = from; offset < to; offset++) {
            assertThat(reads(offset, localStart)).as("offset %d", offset).isTrue();
        }
    }

    private void settle() {
        while (!jobs.isEmpty()) {
            wave();
        }
    }

    @Test
    void smallEntriesAreLoadedManyAtATimeAndOnceUpToTheLocalStart() throws IOException {
        store(1_000, 10, 1 << 30);

        read(0, 900, 900);
        settle();

        assertThat(gets).isEqualTo(2 * 900);
        assertThat(waves).isLessThan(100);
    }

    @Test
    void aWindowTakesAnEighthOfTheCacheAtMost() throws IOException {
        store(40, 100_000, 8 * MIB);

        for (int offset = 0; offset < 10; offset++) {
            read(offset, offset + 1, 40);
            settle();
        }

        assertThat(gets).isEqualTo(2 * (10 + MIB / 100_000));
    }

    @Test
    void aSingleReadOpensNoWindow() throws IOException {
        store(100, 10, 1 << 30);

        read(50, 51, 100);
        settle();

        assertThat(gets).isEqualTo(2 * 2);
    }

    @Test
    void aMissingObjectFailsOnlyItsOwnReadAndIsReported() throws IOException {
        store(20, 10, 1 << 30);
        String key = Keys.piece(Keys.stem(FOLDER, new Stamp(1, 0, 10)), 0);
        byte[] piece = objects.remove(key);

        read(0, 10, 20);
        assertThat(reads(10, 20)).isFalse();
        assertThat(reader.failures()).containsExactly(Map.entry(ID, key + " is missing"));

        objects.put(key, piece);
        read(10, 20, 20);
        assertThat(reader.failures()).isEmpty();
    }

    @Test
    void onAFullDiskTheCacheLeavesHalfOfTheReserveAndGivesUpWhatWasRead() throws IOException {
        store(30, 100_000, 1 << 30);
        long reserve = DiskReserve.bytesOf(40 * MIB);
        disk.setCapacity(40 * MIB);
        disk.createPrivateDirectory(Path.of("/logs"));
        try (FileChannel logs = disk.open(Path.of("/logs/all"), Disk.Mode.CREATE)) {
            logs.write(ByteBuffer.allocate((int) (40 * MIB - reserve)), 0);
        }

        for (int offset = 0; offset < 30; offset++) {
            read(offset, offset + 1, 30);
            assertThat(disk.usableBytes(Path.of("/cache"))).isGreaterThanOrEqualTo(reserve / 2);
        }
        settle();
        reader.tend(tiers(pointer));

        assertThat(reader.cache().usage().bytes()).isZero();
    }

    @Test
    void theCacheGivesUpExpiredRecordsAndThoseOfADeletedTopic() throws IOException {
        store(10, 100_000, 1 << 30);
        read(0, 10, 10);
        reader.tend(tiers(pointer));
        settle();
        assertThat(disk.usedBytes() / 100_000).isEqualTo(10);

        reader.tend(tiers(pointer.advancedTo(4)));
        settle();
        assertThat(disk.usedBytes() / 100_000).isEqualTo(6);

        reader.tend(TiersImage.EMPTY);
        settle();
        assertThat(disk.usedBytes() / 100_000).isZero();
    }

    private static TiersImage tiers(TierPointer pointer) {
        return TiersImage.EMPTY.after(List.of(new TierEvent.PointerMoved(ID.topicId(), ID.partition(), pointer)));
    }

    @Test
    void aSearchWhoseAnswerIsOnTheDiskNeedsNoStore() throws IOException {
        store(1_000, 10, 1 << 30);
        indexes.expire(Long.MAX_VALUE, 0);
        storeIsDown = true;

        assertThat(log.offsetForTimestamp(995, 995)).isCompletedWithValue(Optional.empty());
        assertThat(log.offsetForTimestamp(560, 500)).isCompletedWithValue(Optional.empty());
        assertThat(log.maxTimestamp(999, 500)).isCompletedWithValue(Optional.empty());
        for (int localStart = 1; localStart <= 1_000; localStart++) {
            CompletionStage<?> search = log.offsetForTimestamp(localStart - 1, localStart);
            settle();
            assertThat(search).isCompletedExceptionally();
        }
    }

    @Test
    void theTimesOfAPartitionStayInMemoryOnlyWhileItExists() throws IOException {
        store(10, 10, 1 << 30);
        String manifest = pointer.manifest().orElseThrow().key();
        for (int minute = 0; minute < 3; minute++, uptimeMs += 60_000) {
            reader.tend(minute == 0 ? TiersImage.EMPTY : tiers(pointer));
        }
        assertThat(indexes.excludes(manifest, 1_000, 10)).isTrue();

        for (int minute = 0; minute < 2; minute++, uptimeMs += 60_000) {
            reader.tend(TiersImage.EMPTY);
        }

        assertThat(indexes.excludes(manifest, 1_000, 10)).isFalse();
    }

    @Test
    void theTimesOfANewManifestWaitAWholeMinuteForItsCommit() throws IOException {
        store(10, 10, 1 << 30);
        String key = pointer.manifest().orElseThrow().key();
        Manifest manifest = indexes.find(key, Manifest.class).orElseThrow();
        indexes.keepTimelinesOf(Set.of());

        indexes.add(key, manifest, 100);
        indexes.keepTimelinesOf(Set.of());

        assertThat(indexes.excludes(key, 1_000, 10)).isTrue();
    }

    @Override
    public Indexes indexes(Priority priority) {
        ObjectStore store = (ObjectStore) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ObjectStore.class}, (proxy, method, arguments) -> {
                    gets++;
                    byte[] bytes = objects.get((String) arguments[0]);
                    if (storeIsDown) {
                        throw new StoreException(StoreException.Kind.UNAVAILABLE, "down");
                    } else if (bytes == null) {
                        throw new StoreException(StoreException.Kind.MISSING, arguments[0] + " is missing");
                    }
                    ((OutputStream) arguments[arguments.length - 1]).write(bytes);
                    return null;
                });
        return new Indexes(store, indexes);
    }

    @Override
    public void execute(Runnable work) {
        jobs.add(work);
    }

    @Override
    public void executeAhead(Runnable work) {
        jobs.add(work);
    }

    @Override
    public void after(long delayMs, Runnable work) {
        jobs.add(work);
    }

    @Override
    public long uptimeMs() {
        return uptimeMs;
    }

    @Override
    public int maxPending() {
        return 1_000;
    }
}
