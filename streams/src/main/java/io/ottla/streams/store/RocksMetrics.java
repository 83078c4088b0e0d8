package io.ottla.streams.store;

import io.ottla.streams.metrics.MetricGroup;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;
import org.rocksdb.HistogramData;
import org.rocksdb.HistogramType;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Statistics;
import org.rocksdb.TickerType;

/** The metrics of one RocksDB database. They are read on demand. Statistics are collected from level DEBUG on. */
final class RocksMetrics implements AutoCloseable {
    private static final List<String> PROPERTIES = List.of(
            "num-immutable-mem-table",
            "cur-size-active-mem-table",
            "cur-size-all-mem-tables",
            "size-all-mem-tables",
            "num-entries-active-mem-table",
            "num-entries-imm-mem-tables",
            "num-deletes-active-mem-table",
            "num-deletes-imm-mem-tables",
            "mem-table-flush-pending",
            "num-running-flushes",
            "compaction-pending",
            "num-running-compactions",
            "estimate-pending-compaction-bytes",
            "total-sst-files-size",
            "live-sst-files-size",
            "num-live-versions",
            "block-cache-capacity",
            "block-cache-usage",
            "block-cache-pinned-usage",
            "estimate-num-keys",
            "estimate-table-readers-mem",
            "background-errors");
    private static final Map<String, TickerType> TRAFFIC = Map.of(
            "bytes-written",
            TickerType.BYTES_WRITTEN,
            "bytes-read",
            TickerType.BYTES_READ,
            "memtable-bytes-flushed",
            TickerType.FLUSH_WRITE_BYTES,
            "bytes-read-compaction",
            TickerType.COMPACT_READ_BYTES,
            "bytes-written-compaction",
            TickerType.COMPACT_WRITE_BYTES);

    private final MetricGroup group;
    private @Nullable Statistics statistics;
    private @Nullable RocksDB database;

    /** Call before the database is opened with these options. The user's own statistics are kept. */
    RocksMetrics(MetricGroup debug, Options options) {
        group = debug;
        if (debug.enabled()) {
            statistics = Objects.requireNonNullElseGet(options.statistics(), Statistics::new);
            options.setStatistics(statistics);
        }
    }

    void register(RocksDB opened) {
        synchronized (this) {
            database = opened;
        }
        PROPERTIES.forEach(name -> group.gauge(name, () -> BigInteger.valueOf(property(name))));
        TRAFFIC.forEach((name, ticker) -> group.counter(name, () -> count(ticker)));
        hitRatio("memtable", TickerType.MEMTABLE_HIT, TickerType.MEMTABLE_MISS);
        hitRatio("block-cache-data", TickerType.BLOCK_CACHE_DATA_HIT, TickerType.BLOCK_CACHE_DATA_MISS);
        hitRatio("block-cache-index", TickerType.BLOCK_CACHE_INDEX_HIT, TickerType.BLOCK_CACHE_INDEX_MISS);
        hitRatio("block-cache-filter", TickerType.BLOCK_CACHE_FILTER_HIT, TickerType.BLOCK_CACHE_FILTER_MISS);
        durations("memtable-flush-time", HistogramType.FLUSH_TIME);
        durations("compaction-time", HistogramType.COMPACTION_TIME);
        durations("write-stall-duration", HistogramType.WRITE_STALL);
        group.gauge("write-stall-duration-total", () -> count(TickerType.STALL_MICROS) / 1000.0);
        group.gauge("number-open-files", this::tableFiles);
        group.gauge("number-file-errors-total", () -> (double) count(TickerType.NO_FILE_ERRORS));
    }

    private void hitRatio(String name, TickerType hits, TickerType misses) {
        group.gauge(name + "-hit-ratio", () -> (double) count(hits) / Math.max(1, count(hits) + count(misses)));
    }

    private void durations(String name, HistogramType type) {
        group.gauge(name + "-avg", () -> millis(type, HistogramData::getAverage));
        group.gauge(name + "-min", () -> millis(type, HistogramData::getMin));
        group.gauge(name + "-max", () -> millis(type, HistogramData::getMax));
    }

    private synchronized double millis(HistogramType type, ToDoubleFunction<HistogramData> micros) {
        HistogramData data = statistics == null ? null : statistics.getHistogramData(type);
        return data == null || data.getCount() == 0 ? 0 : micros.applyAsDouble(data) / 1000;
    }

    /** RocksDB keeps every table file open unless a config setter limits them. */
    private synchronized double tableFiles() {
        return database == null ? 0 : database.getLiveFilesMetaData().size();
    }

    private synchronized long count(TickerType ticker) {
        return statistics == null ? 0 : statistics.getTickerCount(ticker);
    }

    private synchronized long property(String name) {
        try {
            return database == null ? 0 : database.getLongProperty("rocksdb." + name);
        } catch (RocksDBException e) {
            // A table format without a block cache lacks some properties.
            return 0;
        }
    }

    /** Call before the database is closed. Reporters that still hold a metric then read 0. */
    @Override
    public synchronized void close() {
        database = null;
        if (statistics != null) {
            statistics.close();
            statistics = null;
        }
    }
}
