package io.ottla.streams.operator;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.rocksdb.PerfContext;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Counts what the calling thread reads from all RocksDB databases. */
final class StoreCosts implements AutoCloseable {
    /** What an entry counts that RocksDB passes over, such as a deleted one. */
    private static final int SKIPPED_BYTES = 16;

    /** The serial collector removes all dead objects only in every fourth full collection. */
    private static final int COLLECTIONS = 4;

    /** Java reaches the thread's counters only through a database. */
    private final RocksDB any;

    StoreCosts(Path folder) throws RocksDBException {
        any = RocksDB.open(folder.toString());
        any.setPerfLevel(PerfLevel.ENABLE_COUNT);
    }

    long bytesReadBy(Runnable work) {
        PerfContext counters = any.getPerfContext();
        counters.reset();
        work.run();
        return counters.getReadBytes()
                + counters.getIterReadBytes()
                + SKIPPED_BYTES * (counters.getInternalKeySkippedCount() + counters.getInternalDeleteSkippedCount());
    }

    /** What the calling thread allocates on the heap. */
    static long bytesAllocatedBy(Runnable work) {
        var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        work.run();
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    static long liveHeap() {
        return LongStream.generate(StoreCosts::heapAfterCollection)
                .limit(COLLECTIONS)
                .min()
                .orElseThrow();
    }

    /** The current usage would also count the allocation buffers that threads have taken since the collection. */
    private static long heapAfterCollection() {
        ManagementFactory.getMemoryMXBean().gc();
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .mapToLong(pool -> pool.getCollectionUsage().getUsed())
                .sum();
    }

    @Override
    public void close() {
        any.setPerfLevel(PerfLevel.DISABLE);
        any.close();
    }
}
