package org.apache.kafka.streams.state.internals;

import org.jspecify.annotations.Nullable;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.Cache;

/** The table format of each RocksDB store. Some config setters cast to it to reach the block cache. */
public class BlockBasedTableConfigWithAccessibleCache extends BlockBasedTableConfig {
    private @Nullable Cache cache;

    @Override
    public BlockBasedTableConfig setBlockCache(Cache blockCache) {
        cache = blockCache;
        return super.setBlockCache(blockCache);
    }

    /** The cache that was set last. Unlike Kafka's, the default one is shared by all stores and ignores close(). */
    public @Nullable Cache blockCache() {
        return cache;
    }
}
