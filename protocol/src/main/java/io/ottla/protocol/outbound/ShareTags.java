package io.ottla.protocol.outbound;

import io.ottla.coordinators.delivery.state.QueueFigures;
import io.ottla.coordinators.runtime.format.FieldReader;
import io.ottla.coordinators.runtime.format.FieldWriter;
import io.ottla.coordinators.share.LetterChunk;
import io.ottla.coordinators.share.StateCodec;
import io.ottla.coordinators.share.state.Drops;
import io.ottla.coordinators.share.state.QueueStart;
import io.ottla.coordinators.share.state.SharePartitionId;
import io.ottla.coordinators.share.state.StateRequest;
import io.ottla.coordinators.share.state.StoredState;
import io.ottla.limits.conventions.HandledLetters;
import io.ottla.limits.conventions.KeyWaits;
import io.ottla.limits.conventions.OwnField;
import io.ottla.storage.epoch.EpochStart;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** What the {@link OwnField} holds in the messages of share groups. */
public final class ShareTags {
    /** A ShareAcknowledge with this byte has calls on leases. */
    public static final byte LEASES = 1;

    /** One with this byte asks for figures, and its next bytes tell whether the partition was added and whether keys are wanted. */
    public static final byte FIGURES = 2;

    /** A Produce with this byte has dead letters, which no data contract refuses. */
    public static final byte DEAD_LETTERS = 3;

    /** A node's ShareAcknowledge with this byte and an offset asks for dead letters. {@link LetterCall#TAG} is the byte before it. */
    public static final byte READ_LETTERS = 5;

    private static final int FIGURES_BYTES = 10 * Long.BYTES;

    private static final int EPOCH_BYTES = Integer.BYTES + Long.BYTES;

    private ShareTags() {}

    /** Adds a whole state. */
    public static <M extends Message> M put(M part, StoredState state) {
        return OwnField.put(part, StateCodec.encode(state));
    }

    /** The whole state in the field. */
    @SuppressWarnings("ByteBufferBackingArray") // It wraps the whole array.
    public static Optional<StoredState> state(Message part) {
        return OwnField.of(part, 1).map(bytes -> StateCodec.decode(bytes.array()));
    }

    /** Adds a leader's write. */
    static void put(Message part, StateRequest.Write write) {
        OwnField.put(part, StateCodec.encode(write));
    }

    /** The write in the field. */
    public static Optional<StateRequest.Write> write(Message part, SharePartitionId id) {
        return OwnField.of(part, 1).map(bytes -> StateCodec.decode(id, bytes));
    }

    /** Adds the writer and the log's epochs of a read. */
    static void put(Message part, StateRequest.Read read) {
        ByteBuffer out = ByteBuffer.allocate(Long.BYTES + read.epochs().size() * EPOCH_BYTES)
                .putLong(read.writer());
        read.epochs().forEach(start -> out.putInt(start.epoch()).putLong(start.offset()));
        OwnField.put(part, out.array());
    }

    /** The read that this part of a request asks for. */
    public static StateRequest.Read read(Message part, SharePartitionId id, int leaderEpoch) {
        ByteBuffer in = OwnField.of(part, Long.BYTES).orElseGet(() -> ByteBuffer.allocate(Long.BYTES));
        long writer = in.getLong();
        List<EpochStart> epochs = new ArrayList<>();
        while (in.remaining() >= EPOCH_BYTES) {
            epochs.add(new EpochStart(in.getInt(), in.getLong()));
        }
        return new StateRequest.Read(id, leaderEpoch, writer, epochs);
    }

    /** Asks where the groups stand whose states are in these partitions of the state topic. */
    static <M extends Message> M askForStarts(M request, List<Integer> statePartitions) {
        FieldWriter out = new FieldWriter();
        return OwnField.put(request, out.array(statePartitions, out::int32).toBytes());
    }

    /** The partitions of the state topic, if the request asks that. */
    public static Optional<List<Integer>> askedForStarts(Message request) {
        return OwnField.of(request, 1).map(FieldReader::new).map(in -> in.array(in::int32));
    }

    /** Adds the answer to that. */
    public static <M extends Message> M putStarts(M response, List<QueueStart> starts) {
        FieldWriter out = new FieldWriter();
        return OwnField.put(
                response,
                out.array(starts, start -> out.compactString(start.id()).int64(start.offset()))
                        .toBytes());
    }

    static Optional<List<QueueStart>> starts(Message response) {
        return OwnField.of(response, 1)
                .map(FieldReader::new)
                .map(in -> in.array(() -> new QueueStart(in.compactString(), in.int64(), true)));
    }

    static <M extends Message> M askForLetters(M request, long offset) {
        return OwnField.put(
                request,
                ByteBuffer.allocate(1 + Long.BYTES)
                        .put(READ_LETTERS)
                        .putLong(offset)
                        .array());
    }

    /** Adds the answer to that. */
    public static <M extends Message> M put(M response, LetterChunk chunk) {
        ByteBuffer out = ByteBuffer.allocate(2 * Long.BYTES + chunk.batches().sizeInBytes());
        return OwnField.put(
                response,
                out.putLong(chunk.logStart())
                        .putLong(chunk.end())
                        .put(chunk.batches().buffer())
                        .array());
    }

    static Optional<LetterChunk> letters(Message response) {
        return OwnField.of(response, 2 * Long.BYTES)
                .map(in -> new LetterChunk(in.getLong(), in.getLong(), MemoryRecords.readableRecords(in.slice())));
    }

    /**
     * Adds a share partition's figures.
     *
     * @param openLetters the dead letters that are not handled; -1 if that is unknown
     */
    public static <M extends Message> M put(M part, QueueFigures figures, long openLetters) {
        byte[] handled = figures.handled().toBytes();
        byte[] keys = figures.keyWaits().map(KeyWaits::toBytes).orElse(new byte[0]);
        return OwnField.put(
                part,
                ByteBuffer.allocate(FIGURES_BYTES + Long.BYTES + handled.length + keys.length)
                        .putLong(figures.waiting())
                        .putLong(figures.held())
                        .putLong(figures.delayed())
                        .putLong(figures.awaitingDeadLetter())
                        .putLong(figures.oldestOffset())
                        .putLong(figures.oldestAgeMs())
                        .putLong(figures.drops().rejected())
                        .putLong(figures.drops().exhausted())
                        .putLong(figures.drops().removed())
                        .putLong(figures.heldBack())
                        .putLong(openLetters)
                        .put(handled)
                        .put(keys)
                        .array());
    }

    static Optional<QueueFigures> figures(Message part) {
        return OwnField.of(part, FIGURES_BYTES)
                .map(in -> new QueueFigures(
                        in.getLong(),
                        in.getLong(),
                        in.getLong(),
                        in.getLong(),
                        in.getLong(),
                        in.getLong(),
                        new Drops(in.getLong(), in.getLong(), in.getLong()),
                        in.getLong(),
                        in.hasRemaining()
                                ? HandledLetters.read(in.position(FIGURES_BYTES + Long.BYTES))
                                : HandledLetters.NONE,
                        in.hasRemaining() ? Optional.of(KeyWaits.read(in)) : Optional.empty()));
    }
}
