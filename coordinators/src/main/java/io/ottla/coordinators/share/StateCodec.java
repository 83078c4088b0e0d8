package io.ottla.coordinators.share;

import io.ottla.coordinators.runtime.format.FieldReader;
import io.ottla.coordinators.runtime.format.FieldWriter;
import io.ottla.coordinators.runtime.format.MalformedRecordException;
import io.ottla.coordinators.share.state.DeliveryState;
import io.ottla.coordinators.share.state.Drops;
import io.ottla.coordinators.share.state.Note;
import io.ottla.coordinators.share.state.Revision;
import io.ottla.coordinators.share.state.SharePartitionId;
import io.ottla.coordinators.share.state.StateBatch;
import io.ottla.coordinators.share.state.StateRequest;
import io.ottla.coordinators.share.state.StoredState;
import io.ottla.limits.conventions.HandledLetters;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.utils.Bytes;

/**
 * A share partition's state in Ottla's own format, for its topic and between nodes. Numbers are varints, but for the two random ones.
 *
 * <pre>
 *   state: [-2 | handled letters] | state epoch | leader epoch | start offset | writer | sequence | rejected | exhausted | removed | batches
 *   batch: distance from the last batch | size - 1 | state, +8 with a note, +16 if only released, +32 if redriven | delivery count
 *          | until | lease | reason | letter
 * </pre>
 */
public final class StateCodec {
    private static final int HAS_NOTE = 8;
    private static final int ONLY_RELEASED = 16;

    private static final int REDRIVEN = 32;
    /** No state epoch is so low. */
    private static final long HAS_LETTERS = -2;

    private StateCodec() {}

    /** The bytes of a state whose batches are in order. */
    public static byte[] encode(StoredState state) {
        return write(state, new FieldWriter()).toBytes();
    }

    /**
     * The state in these bytes.
     *
     * @throws MalformedRecordException if they are damaged
     */
    public static StoredState decode(byte[] bytes) {
        return read(new FieldReader(ByteBuffer.wrap(bytes)));
    }

    /** The bytes of a leader's write. A change ends with the sequence that it builds on. */
    public static byte[] encode(StateRequest.Write write) {
        FieldWriter out = write(write.state(), new FieldWriter());
        return (write.since() > 0 ? out.varlong(write.since()) : out).toBytes();
    }

    /**
     * The write in these bytes.
     *
     * @throws MalformedRecordException if they are damaged
     */
    public static StateRequest.Write decode(SharePartitionId id, ByteBuffer bytes) {
        FieldReader in = new FieldReader(bytes);
        return new StateRequest.Write(id, read(in), in.hasMore() ? in.varlong() : 0);
    }

    static FieldWriter write(StoredState state, FieldWriter out) {
        if (!state.handled().books().isEmpty()) {
            out.varlong(HAS_LETTERS).compactBytes(Bytes.wrap(state.handled().toBytes()));
        }
        out.varlong(state.stateEpoch())
                .varlong(state.leaderEpoch())
                .varlong(state.startOffset())
                .int64(state.revision().writer())
                .varlong(state.revision().sequence())
                .varlong(state.drops().rejected())
                .varlong(state.drops().exhausted())
                .varlong(state.drops().removed());
        long[] next = {state.startOffset()};
        return out.array(state.batches(), batch -> {
            Note note = batch.note();
            boolean noted =
                    note.untilMs() != 0 || note.lease() != 0 || !note.reason().isEmpty();
            out.varlong(batch.first() - next[0])
                    .varlong(batch.last() - batch.first())
                    .int8(batch.state().code()
                            + (noted ? HAS_NOTE : 0)
                            + (note.onlyReleased() ? ONLY_RELEASED : 0)
                            + (note.letter() != 0 ? REDRIVEN : 0))
                    .varlong(batch.deliveryCount());
            if (noted) {
                out.varlong(note.untilMs()).varlong(note.lease()).compactString(note.reason());
            }
            if (note.letter() != 0) {
                out.varlong(note.letter());
            }
            next[0] = batch.last() + 1;
        });
    }

    static StoredState read(FieldReader in) {
        long lead = in.varlong();
        HandledLetters handled = lead == HAS_LETTERS ? handled(in) : HandledLetters.NONE;
        int stateEpoch = (int) (lead == HAS_LETTERS ? in.varlong() : lead);
        int leaderEpoch = (int) in.varlong();
        long startOffset = in.varlong();
        Revision revision = new Revision(in.int64(), in.varlong());
        Drops drops = new Drops(in.varlong(), in.varlong(), in.varlong());
        long[] next = {startOffset};
        List<StateBatch> batches = in.array(() -> {
            long first = next[0] + in.varlong();
            long last = first + in.varlong();
            if (first < next[0] || last < first) {
                throw new MalformedRecordException("the offsets " + first + " to " + last + " are out of order");
            }
            next[0] = last + 1;
            int code = in.int8();
            int count = (int) in.varlong();
            boolean noted = (code & HAS_NOTE) != 0;
            Note note = new Note(
                    noted ? in.varlong() : 0,
                    noted ? in.varlong() : 0,
                    noted ? in.compactString() : "",
                    (code & ONLY_RELEASED) != 0,
                    (code & REDRIVEN) != 0 ? in.varlong() : 0);
            return new StateBatch(
                    first, last, state(code % HAS_NOTE), count, note.equals(Note.NONE) ? Note.NONE : note);
        });
        return new StoredState(stateEpoch, leaderEpoch, startOffset, batches, drops, revision, handled);
    }

    private static HandledLetters handled(FieldReader in) {
        try {
            return HandledLetters.read(ByteBuffer.wrap(in.compactBytes().get()));
        } catch (BufferUnderflowException cut) {
            throw new MalformedRecordException("the handled dead letters are cut short");
        }
    }

    static DeliveryState state(int code) {
        return DeliveryState.of(code).orElseThrow(() -> new MalformedRecordException("a delivery state " + code));
    }
}
