package io.ottla.streams.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;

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
}
