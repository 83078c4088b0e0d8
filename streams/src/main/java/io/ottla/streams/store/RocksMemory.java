package io.ottla.streams.store;

import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.streams.state.internals.BlockBasedTableConfigWithAccessibleCache;
import org.jspecify.annotations.Nullable;
import org.rocksdb.BloomFilter;
import org.rocksdb.CompressionType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.WriteBufferManager;
import org.slf4j.LoggerFactory;

/** The one block cache of the process. Indexes, filters and write buffers of all RocksDB stores count against it. */
final class RocksMemory {
    private static final String SETTING = "rocksdb.memory.bytes";
    private static final long DEFAULT_BYTES = 128L << 20;
    private static final long WRITE_BUFFER_BYTES = 16L << 20;
    private static @Nullable RocksMemory shared;
    private final long capacityBytes;
    private final LRUCache cache;
    private final WriteBufferManager writeBuffers;
    private final BloomFilter filter = new BloomFilter(10);

    private RocksMemory(long bytes) {
        capacityBytes = bytes;
        cache = new LRUCache(bytes, -1, false, 0.2) {
            /** Config setters close the cache that they replace, but other stores still use this one. */
            @Override
            public void close() {}
        };
        writeBuffers = new WriteBufferManager(bytes / 2, cache);
    }

    /** The first store that opens fixes the size. */
    static synchronized RocksMemory shared(Map<String, Object> configs) {
        long bytes =
                (Long) ConfigDef.parseType(SETTING, configs.getOrDefault(SETTING, DEFAULT_BYTES), ConfigDef.Type.LONG);
        ConfigDef.Range.atLeast(1 << 20).ensureValid(SETTING, bytes);
        if (shared == null) {
            RocksDB.loadLibrary();
            shared = new RocksMemory(bytes);
        } else if (configs.containsKey(SETTING) && bytes != shared.capacityBytes) {
            LoggerFactory.getLogger(RocksMemory.class)
                    .warn("Ignoring {}={}; this process already uses {} bytes", SETTING, bytes, shared.capacityBytes);
        }
        return shared;
    }

    Options newOptions() {
        Options options = new Options();
        options.setTableFormatConfig(new BlockBasedTableConfigWithAccessibleCache()
                .setBlockCache(cache)
                .setFilterPolicy(filter)
                .setCacheIndexAndFilterBlocks(true)
                .setCacheIndexAndFilterBlocksWithHighPriority(true));
        options.setWriteBufferManager(writeBuffers);
        options.setWriteBufferSize(WRITE_BUFFER_BYTES);
        options.setMaxWriteBufferNumber(3);
        // A look-up skips the write buffers that do not have its key.
        options.setMemtableWholeKeyFiltering(true);
        options.setMemtablePrefixBloomSizeRatio(0.01);
        options.setCompressionType(CompressionType.NO_COMPRESSION);
        options.setCreateIfMissing(true);
        options.setInfoLogLevel(InfoLogLevel.ERROR_LEVEL);
        return options;
    }
}
