package io.ottla.coordinators.runtime;

import io.ottla.actors.marker.TransactionalProducer;
import io.ottla.actors.partition.PartitionView;
import io.ottla.coordinators.runtime.format.MalformedRecordException;
import io.ottla.coordinators.runtime.state.CoordinatorRecord;
import io.ottla.coordinators.runtime.state.IdleEntity;
import io.ottla.storage.LogSlice;
import io.ottla.storage.ReadResult;
import io.ottla.storage.disk.StorageException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads a partition of a coordinator's topic from its start and makes the entities of it. Waits for the disk, so it runs on its own thread. */
final class LogReplay {
    private static final Logger LOG = LoggerFactory.getLogger(LogReplay.class);
    private static final int CHUNK_BYTES = 1 << 20;
    private static final int FIRST_CHUNK_BYTES = 1 << 14;

    /** So many entities may be in their full form before the idle ones get their small one. */
    private static final int MAX_TOUCHED = 500;

    private final ShardTerm term;
    private final long end;
    private final IdleEntities idle;
    private final Map<String, IdleEntities.Awake> awake = new HashMap<>();

    /** The entities that have replayed a record since the last {@link #settle}. */
    private final Set<String> touched = new HashSet<>();

    private final OpenTransactions transactions = new OpenTransactions();
    private ByteBuffer buffer = ByteBuffer.allocate(0);
    private long offset;

    /** The heap has no room for the partition's entities. Loading them would end the node (safety rule X2). */
    static final class NoRoom extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    LogReplay(ShardTerm term, long end) {
        this.idle = new IdleEntities(term);
        this.term = term;
        this.end = end;
    }

    /**
     * The entities as of the end offset.
     *
     * @throws IllegalStateException if the partition is lost meanwhile
     * @throws StorageException if the log is damaged
     * @throws NoRoom if the heap is too full
     */
    ReplayedState state() {
        boolean more = end > 0;
        while (more) {
            more = readOn() && offset < end;
            settle();
        }
        awake.values().removeIf(one -> one.entity().isVacant());
        return new ReplayedState(awake.values(), idle, transactions);
    }

    /** Charges what was replayed, and keeps idle entities in their small form. */
    private void settle() {
        for (String id : touched) {
            awake.computeIfPresent(id, (same, one) -> {
                Optional<IdleEntity> form = one.entity().idle();
                form.ifPresentOrElse(
                        small -> idle.put(id, small, one.charge()),
                        () -> one.charge().set(one.entity().heapBytes()));
                return form.isPresent() ? null : one;
            });
        }
        touched.clear();
        String partition = term.partition().id().topicPartition().toString();
        long loadedBytes = term.tally().bytes();
        if (loadedBytes > 0 && !term.tally().account().admitsLoad(term.kind().share(), partition, loadedBytes)) {
            term.tally().close();
            throw new NoRoom();
        }
    }

    private boolean readOn() {
        PartitionView view = term.view();
        if (view == null) {
            throw new IllegalStateException("partition " + term.partition().id() + " was lost while it was replayed");
        }
        offset = Math.max(offset, view.log().logStartOffset());
        try {
            // A wrong byte would become a wrong offset or state, and a wrong length would end the replay early.
            view.log().readAhead(offset, chunkBytes(), end, false);
            if (view.log().read(offset, chunkBytes(), end, true) instanceof ReadResult.Read read) {
                return replay(read.slice());
            }
        } catch (StorageException damaged) {
            term.partition().work().suspect(offset);
            throw damaged;
        }
        // The log's start has moved on, or a segment was replaced: the newest view knows where to go on.
        return offset < end;
    }

    /** A small log is read with a small buffer: most partitions hold next to nothing. */
    private int chunkBytes() {
        return buffer.capacity() == 0 ? FIRST_CHUNK_BYTES : CHUNK_BYTES;
    }

    /** Returns whether there was anything. */
    private boolean replay(LogSlice slice) {
        try {
            if (slice.isEmpty()) {
                return false;
            }
            if (buffer.capacity() < slice.length()) {
                buffer = ByteBuffer.allocate(slice.length());
            }
            buffer.clear();
            slice.copyTo(buffer);
            buffer.flip();
        } finally {
            slice.release();
        }
        long before = offset;
        for (MutableRecordBatch batch : MemoryRecords.readableRecords(buffer).batches()) {
            if (batch.lastOffset() >= offset && batch.baseOffset() < end) {
                replay(batch);
                offset = batch.nextOffset();
            }
        }
        return offset > before;
    }

    private void replay(MutableRecordBatch batch) {
        Optional<TransactionalProducer> transaction = batch.isTransactional()
                ? Optional.of(new TransactionalProducer(batch.producerId(), batch.producerEpoch()))
                : Optional.empty();
        for (Record record : batch) {
            if (record.offset() >= offset && record.hasKey()) {
                if (batch.isControlBatch()) {
                    end(batch.producerId(), record);
                } else {
                    replay(record, transaction);
                }
            }
        }
    }

    private void end(long producerId, Record marker) {
        ControlRecordType type = ControlRecordType.parse(marker.key());
        if (type == ControlRecordType.COMMIT || type == ControlRecordType.ABORT) {
            boolean committed = type == ControlRecordType.COMMIT;
            transactions.end(producerId).forEach(id -> replay(term.kind().transactionEnded(id, producerId, committed)));
        }
    }

    private void replay(Record record, Optional<TransactionalProducer> transaction) {
        try {
            term.kind().read(record.key(), record.value(), transaction).ifPresent(this::replay);
        } catch (MalformedRecordException malformed) {
            LOG.warn(
                    "skipping a malformed record: partition={} offset={}: {}",
                    term.partition().id().topicPartition(),
                    record.offset(),
                    malformed.getMessage());
        }
    }

    private void replay(CoordinatorRecord record) {
        transactions.note(record);
        awake.computeIfAbsent(record.entityId(), idle::wake).entity().replay(record);
        if (touched.add(record.entityId()) && touched.size() >= MAX_TOUCHED) {
            settle();
        }
    }
}
