package io.ottla.streams.store;

import io.ottla.streams.metrics.MetricGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.apache.kafka.streams.errors.ProcessorStateException;
import org.apache.kafka.streams.processor.StateStoreContext;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.RocksDBConfigSetter;
import org.jspecify.annotations.Nullable;
import org.rocksdb.FlushOptions;
import org.rocksdb.MutableDBOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Snapshot;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;
import org.slf4j.LoggerFactory;

/** Sorted bytes in RocksDB. The changelog replaces the write-ahead log. The lock keeps queries off closed native handles. */
final class RocksBytes implements SortedBytes {
    private record Handles(RocksDB db, WriteOptions writes, PointReads reads) {}

    private interface Call<T> {
        T on(Handles handles) throws RocksDBException;
    }

    private static final int ENTRY_OVERHEAD_BYTES = 32;
    private static final int REPORT_EVERY_BYTES = 32 << 10;

    private final Set<RocksScan> scans = new HashSet<>();
    private final Set<Snapshot> snapshots = new HashSet<>();
    private final ArrayDeque<Runnable> releases = new ArrayDeque<>();
    private @Nullable Handles handles;
    private @Nullable WriteBatch batch;
    private @Nullable TaskId task;
    private @Nullable MetricGroup group;
    private @Nullable RocksMetrics metrics;
    private Path directory = Path.of("");
    /** Null if the store is closed, or its config setter manages the write buffers. */
    private volatile @Nullable RocksMemory budget;
    /** An estimate of the active write buffer. */
    private volatile long bufferedBytes;

    private long reportedBytes;

    static Path folder(String name, StateStoreContext context) {
        return folder(name, context.stateDir().toPath());
    }

    static Path folder(String name, Path taskFolder) {
        return taskFolder.resolve("rocksdb").resolve(name);
    }

    @Override
    public synchronized void reportTo(MetricGroup debug) {
        group = debug;
    }

    @Override
    public synchronized void open(String name, StateStoreContext context, StoreLayout layout) {
        directory = folder(name, context);
        task = context.taskId();
        Map<String, Object> configs = context.appConfigs();
        RocksMemory memory = RocksMemory.shared(configs);
        Options options = memory.newOptions();
        releases.push(options::close);
        try {
            String setting = StreamsConfig.ROCKSDB_CONFIG_SETTER_CLASS_CONFIG;
            if (ConfigDef.parseType(setting, configs.get(setting), ConfigDef.Type.CLASS) instanceof Class<?> type) {
                RocksDBConfigSetter setter = Utils.newInstance(type.asSubclass(RocksDBConfigSetter.class));
                setter.setConfig(name, options, configs);
                releases.push(() -> setter.close(name, options));
            }
            Files.createDirectories(directory);
            long lastWrittenMs = Files.getLastModifiedTime(directory).toMillis();
            ValueFormat found = layout.formatIn(directory);
            if (!Files.exists(directory.resolve("CURRENT"))) {
                layout.recordIn(directory);
            }
            metrics = group == null ? null : new RocksMetrics(group, options);
            RocksDB db = RocksDB.open(options, directory.toString());
            releases.push(db::close);
            if (StoreLayout.lineIn(directory).isEmpty()
                    && !holdsBufferedRecords(context)
                    && UnrecordedValues.doubt(db, layout, found, lastWrittenMs)) {
                distrust(context, found);
            }
            new FormatUpgrade(directory, layout, db, options).from(found);
            if (metrics != null) {
                metrics.register(db);
            }
            WriteOptions writes = new WriteOptions().setDisableWAL(true);
            releases.push(writes::close);
            PointReads reads = new PointReads(db);
            releases.push(reads::close);
            handles = new Handles(db, writes, reads);
            if (memory.manages(options)) {
                budget = memory;
                memory.add(this);
                releases.push(() -> memory.remove(this));
            }
        } catch (RocksDBException | IOException e) {
            throw failure(e);
        } finally {
            if (handles == null) {
                close();
            }
        }
    }

    /** The buffer of a join with a grace period has one format, whose values begin with a timestamp. */
    private static boolean holdsBufferedRecords(StateStoreContext context) {
        return context instanceof ByteStoreContext below
                && below.owner().options.stamp() == StoreOptions.Stamp.SEND_TIME;
    }

    private void distrust(StateStoreContext context, ValueFormat assumed) {
        String doubt =
                "The values in " + directory + " do not record their format and may not be " + assumed.description;
        if (context instanceof ByteStoreContext below
                && below.task() instanceof StoreContext owner
                && owner.restorable()) {
            throw new DamagedStoreException(doubt, null);
        }
        LoggerFactory.getLogger(RocksBytes.class)
                .warn("{}. If the store's builder has changed with this deployment, call cleanUp()", doubt);
    }

    private Handles requireOpen() {
        if (handles == null) {
            throw new InvalidStateStoreException("The store in " + directory + " is closed");
        }
        return handles;
    }

    private synchronized <T> T call(Call<T> call) {
        try {
            return call.on(requireOpen());
        } catch (RocksDBException e) {
            throw failure(e);
        }
    }

    private ProcessorStateException failure(Exception cause) {
        String message = "RocksDB failed in " + directory + ": " + cause.getMessage();
        boolean damaged = cause instanceof RocksDBException rocks
                && rocks.getStatus() != null
                && rocks.getStatus().getCode() == org.rocksdb.Status.Code.Corruption;
        boolean fileMissing = cause instanceof RocksDBException && message.contains("No such file");
        ProcessorStateException failure = damaged || fileMissing
                ? new DamagedStoreException(message, cause)
                : new ProcessorStateException(message, cause);
        failure.setTaskId(task);
        return failure;
    }

    @Override
    public synchronized byte @Nullable [] get(byte[] key) {
        try {
            return requireOpen().reads().get(key);
        } catch (RocksDBException e) {
            throw failure(e);
        }
    }

    @Override
    public synchronized @Nullable KeyValue<byte[], byte[]> first(byte[] from, byte @Nullable [] until) {
        try {
            return PointReads.fits(until)
                    ? requireOpen().reads().first(from, Objects.requireNonNull(until))
                    : SortedBytes.super.first(from, until);
        } catch (RocksDBException e) {
            throw failure(e);
        }
    }

    @Override
    public void put(byte[] key, byte @Nullable [] value) {
        boolean grown = write(key, value);
        RocksMemory memory = budget;
        // Outside the lock, because it may flush another store.
        if (grown && memory != null) {
            memory.enforce();
        }
    }

    /** Returns whether the write buffer has grown enough to check the budget again. */
    private synchronized boolean write(byte[] key, byte @Nullable [] value) {
        Handles open = requireOpen();
        try {
            if (batch != null && value == null) {
                batch.delete(key);
            } else if (batch != null) {
                batch.put(key, value);
            } else if (value == null) {
                open.db().delete(open.writes(), key);
            } else {
                open.db().put(open.writes(), key, value);
            }
        } catch (RocksDBException e) {
            throw failure(e);
        }
        long bytes = bufferedBytes + ENTRY_OVERHEAD_BYTES + key.length + (value == null ? 0 : value.length);
        bufferedBytes = bytes;
        if (bytes - reportedBytes < REPORT_EVERY_BYTES) {
            return false;
        }
        reportedBytes = bytes;
        return true;
    }

    long bufferedBytes() {
        return bufferedBytes;
    }

    /** Starts to flush the write buffer, unless RocksDB has done so since the estimate was last right. */
    synchronized void shrinkBuffer() {
        long estimate = bufferedBytes;
        setBuffered(0);
        if (handles == null) {
            return;
        }
        try (FlushOptions options = new FlushOptions()) {
            long actual = handles.db().getLongProperty("rocksdb.cur-size-active-mem-table");
            if (actual < estimate / 2) {
                setBuffered(actual);
            } else {
                handles.reads().releaseIterator();
                handles.db().flush(options.setWaitForFlush(false));
            }
        } catch (RocksDBException e) {
            // The caller may work for another task. The store's own next write or commit fails for the same cause.
            LoggerFactory.getLogger(RocksBytes.class).warn("Cannot flush {}: {}", directory, e.getMessage());
        }
    }

    private void setBuffered(long bytes) {
        bufferedBytes = bytes;
        reportedBytes = bytes;
    }

    @Override
    public KeyValueIterator<byte[], byte[]> scan(byte[] from, byte @Nullable [] until, boolean reverse) {
        return scan(null, from, until, reverse);
    }

    private KeyValueIterator<byte[], byte[]> scan(
            @Nullable Snapshot snapshot, byte[] from, byte @Nullable [] until, boolean reverse) {
        return call(open -> {
            if (snapshot != null && !snapshots.contains(snapshot)) {
                throw closedDuringIteration();
            }
            RocksScan scan = new RocksScan(open.db(), snapshot, from, until, reverse);
            scans.add(scan);
            return new Cursor<byte[], byte[]>(() -> next(scan), () -> release(scan));
        });
    }

    private synchronized @Nullable KeyValue<byte[], byte[]> next(RocksScan scan) {
        if (!scans.contains(scan)) {
            throw closedDuringIteration();
        }
        try {
            return scan.next();
        } catch (RocksDBException e) {
            throw failure(e);
        }
    }

    private synchronized void release(RocksScan scan) {
        if (scans.remove(scan)) {
            scan.close();
        }
    }

    private InvalidStateStoreException closedDuringIteration() {
        return new InvalidStateStoreException("The store in " + directory + " was closed during the iteration");
    }

    /** Opens an iterator whose reads all see the entries as they are now. */
    <K> KeyValueIterator<K, byte[]> atSnapshot(Function<ByteReads, KeyValueIterator<K, byte[]>> read) {
        Snapshot snapshot = call(open -> {
            Snapshot taken = open.db().getSnapshot();
            snapshots.add(taken);
            return taken;
        });
        KeyValueIterator<K, byte[]> entries = read.apply(new ByteReads() {
            @Override
            public byte @Nullable [] get(byte[] key) {
                return Cursor.drain(scan(key, OrderedKeys.after(key), false)).stream()
                        .findAny()
                        .map(entry -> entry.value)
                        .orElse(null);
            }

            @Override
            public KeyValueIterator<byte[], byte[]> scan(byte[] from, byte @Nullable [] until, boolean reverse) {
                return RocksBytes.this.scan(snapshot, from, until, reverse);
            }
        });
        return new Cursor<K, byte[]>(() -> entries.hasNext() ? entries.next() : null, () -> {
            entries.close();
            release(snapshot);
        });
    }

    private synchronized void release(Snapshot snapshot) {
        if (snapshots.remove(snapshot)) {
            requireOpen().db().releaseSnapshot(snapshot);
        }
    }

    @Override
    public void deleteRange(byte[] from, byte[] until) {
        call(open -> {
            if (batch == null) {
                open.db().deleteRange(open.writes(), from, until);
            } else {
                batch.deleteRange(from, until);
            }
            return open;
        });
    }

    @Override
    public void batch(Runnable writes) {
        try (WriteBatch collected = new WriteBatch()) {
            collectIn(collected);
            try {
                writes.run();
            } finally {
                collectIn(null);
            }
            call(open -> {
                open.db().write(open.writes(), collected);
                return open;
            });
        }
    }

    private synchronized void collectIn(@Nullable WriteBatch next) {
        batch = next;
    }

    @Override
    public boolean persistent() {
        return true;
    }

    @Override
    public long size() {
        return call(open -> open.db().getLongProperty("rocksdb.estimate-num-keys"));
    }

    @Override
    public void flush() {
        call(open -> {
            open.reads().releaseIterator();
            try (FlushOptions options = new FlushOptions()) {
                open.db().flush(options.setWaitForFlush(true));
            }
            setBuffered(0);
            return open;
        });
    }

    void skipFlushAtClose() {
        call(open -> {
            open.db()
                    .setDBOptions(MutableDBOptions.builder()
                            .setAvoidFlushDuringShutdown(true)
                            .build());
            return open;
        });
    }

    @Override
    public synchronized void close() {
        List.copyOf(snapshots).forEach(this::release);
        handles = null;
        budget = null;
        setBuffered(0);
        if (metrics != null) {
            metrics.close();
        }
        List.copyOf(scans).forEach(this::release);
        while (!releases.isEmpty()) {
            releases.pop().run();
        }
    }
}
