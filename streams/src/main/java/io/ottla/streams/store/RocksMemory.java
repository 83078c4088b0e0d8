package io.ottla.streams.store;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.streams.state.internals.BlockBasedTableConfigWithAccessibleCache;
import org.jspecify.annotations.Nullable;
import org.rocksdb.BloomFilter;
import org.rocksdb.CompressionType;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.WriteBufferManager;
import org.slf4j.LoggerFactory;

/**
 * The one block cache of the process. Indexes, filters and write buffers of all RocksDB stores count against it.
 *
 * <p>When the write buffers fill half of it, the largest is flushed. RocksDB's own limit would flush the store that is
 * being written, however little it holds.
 */
final class RocksMemory {
    private static final String SETTING = "rocksdb.memory.bytes";
    private static final long DEFAULT_BYTES = 128L << 20;
    private static final long WRITE_BUFFER_BYTES = 16L << 20;
    /** A write buffer takes its memory in blocks of this size, so it is also the cost of an almost empty store. */
    private static final long ARENA_BLOCK_BYTES = 32L << 10;
    /** The filter of a write buffer, as a share of its size. It shrinks once more than a few stores are open. */
    private static final double BUFFER_FILTER_RATIO = 0.01;

    private static final int STORES_WITH_FULL_FILTER = 16;
    /** With less for each store, the write buffers are flushed into very small files. */
    private static final long ADVISED_BYTES_PER_STORE = 256L << 10;

    /** A block must fit into one shard of the cache. The files of earlier releases have their whole filter in one block. */
    private static final int SHARD_BITS = 3;

    private static @Nullable RocksMemory shared;
    private final long capacityBytes;
    private final LRUCache cache;
    private final WriteBufferManager writeBuffers;
    private final BloomFilter filter = new BloomFilter(10);

    private final Set<RocksBytes> stores = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean warned = new AtomicBoolean();

    private RocksMemory(long bytes) {
        capacityBytes = bytes;
        cache = new LRUCache(bytes, SHARD_BITS, false, 0.2) {
            // Config setters close the cache that they replace, but other stores still use this one.
            @Override
            public void close() {}
        };
        // Without a limit of its own, it only charges the write buffers to the cache.
        writeBuffers = new WriteBufferManager(0, cache);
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
                // A look-up reads 4 KiB of a file's index and filter, however large they are.
                .setIndexType(IndexType.kTwoLevelIndexSearch)
                .setPartitionFilters(true)
                .setPinTopLevelIndexAndFilter(true)
                // Every look-up asks the filter of each file of level 0.
                .setPinL0FilterAndIndexBlocksInCache(true)
                .setCacheIndexAndFilterBlocks(true)
                .setCacheIndexAndFilterBlocksWithHighPriority(true));
        options.setWriteBufferManager(writeBuffers);
        options.setWriteBufferSize(WRITE_BUFFER_BYTES);
        options.setMaxWriteBufferNumber(3);
        options.setArenaBlockSize(ARENA_BLOCK_BYTES);
        // A look-up skips the write buffers that do not have its key.
        options.setMemtableWholeKeyFiltering(true);
        options.setMemtablePrefixBloomSizeRatio(
                BUFFER_FILTER_RATIO * STORES_WITH_FULL_FILTER / Math.max(STORES_WITH_FULL_FILTER, stores.size()));
        options.setCompressionType(CompressionType.NO_COMPRESSION);
        options.setCreateIfMissing(true);
        options.setInfoLogLevel(InfoLogLevel.ERROR_LEVEL);
        return options;
    }

    /** Whether a config setter has left the write buffers of these options to this budget. */
    boolean manages(Options options) {
        return writeBuffers.equals(options.writeBufferManager());
    }

    void add(RocksBytes store) {
        stores.add(store);
        if (stores.size() * ADVISED_BYTES_PER_STORE > capacityBytes && !warned.getAndSet(true)) {
            LoggerFactory.getLogger(RocksMemory.class)
                    .warn("{} RocksDB stores share {} bytes; raise {}", stores.size(), capacityBytes, SETTING);
        }
    }

    void remove(RocksBytes store) {
        stores.remove(store);
    }

    /** Flushes the largest write buffer if all together exceed their share. The caller holds no store's RocksDB lock. */
    void enforce() {
        long total = 0;
        RocksBytes largest = null;
        for (RocksBytes store : stores) {
            total += store.bufferedBytes();
            if (largest == null || store.bufferedBytes() > largest.bufferedBytes()) {
                largest = store;
            }
        }
        if (largest != null && total > capacityBytes / 2) {
            largest.shrinkBuffer();
        }
    }
}
