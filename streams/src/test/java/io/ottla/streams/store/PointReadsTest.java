package io.ottla.streams.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

class PointReadsTest {
    @Test
    void keysAndValuesOfEverySizeAroundTheBuffersAreRead(@TempDir Path folder) throws Exception {
        RocksDB.loadLibrary();
        Random random = new Random(1);
        try (Options options = new Options();
                RocksDB db = RocksDB.open(options.setCreateIfMissing(true), folder.toString())) {
            PointReads reads = new PointReads(db);
            for (int keyBytes : new int[] {0, 1, 255, 256, 257}) {
                for (int valueBytes : new int[] {0, 2047, 2048, 2049, 1 << 20, 1}) {
                    byte[] key = new byte[keyBytes];
                    byte[] value = new byte[valueBytes];
                    random.nextBytes(key);
                    random.nextBytes(value);
                    db.put(key, value);
                    assertThat(reads.get(key)).isEqualTo(value);
                    db.delete(key);
                    assertThat(reads.get(key)).isNull();
                }
            }
            reads.close();
        }
    }

    /** The one iterator must see later writes, new files and each new bound. */
    @Test
    void theFirstEntryOfARangeIsThatOfAModel(@TempDir Path folder) throws RocksDBException {
        Random random = new Random(1);
        NavigableMap<byte[], byte[]> model = new TreeMap<>(Arrays::compareUnsigned);
        Supplier<byte[]> anyKey = () -> {
            byte[] key = new byte[1 + random.nextInt(5)];
            IntStream.range(0, key.length).forEach(i -> key[i] = (byte) (random.nextInt(4) - 1));
            return key;
        };
        try (RocksDB db = RocksDB.open(folder.toString());
                var flush = new FlushOptions()) {
            PointReads reads = new PointReads(db);
            for (int step = 1; step <= 6000; step++) {
                byte[] key = anyKey.get();
                if (random.nextBoolean()) {
                    model.put(key, Utils.utf8((step + " ").repeat(100)));
                    db.put(key, model.get(key));
                } else {
                    model.remove(key);
                    db.delete(key);
                }
                if (step % 1000 == 0) {
                    db.flush(flush);
                }
                byte[] from = anyKey.get();
                byte[] until = random.nextBoolean() ? OrderedKeys.after(from) : anyKey.get();
                if (Arrays.compareUnsigned(from, until) < 0) {
                    var expected = model.subMap(from, true, until, false).firstEntry();
                    var found = reads.first(from, until);
                    assertThat(found == null ? null : found.value)
                            .as("step %d", step)
                            .isEqualTo(expected == null ? null : expected.getValue());
                }
            }
            reads.close();
        }
    }
}
