package io.ottla.server.contract;

import io.ottla.records.contract.Contract;
import io.ottla.records.contract.SchemaId;
import io.ottla.schemas.Framing;
import io.ottla.storage.batch.BatchHeader;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.Predicate;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.jspecify.annotations.Nullable;

/**
 * The fast path for a contract of ids: it reads an uncompressed batch in place, mostly on the event loop. It never refuses. What it cannot
 * admit goes through the full check. The log refuses a batch whose lengths contradict each other, so they are believed here.
 */
final class IdSkim {
    /** A larger batch would hold the event loop for too long. */
    private static final int MAX_BYTES = 2 << 20;

    private static final int ID_FRAME_BYTES = 5;

    private final ByteBuffer in;
    private final Predicate<SchemaId> admitted;
    private final Side keys;
    private final Side values;

    private IdSkim(ByteBuffer in, Contract contract, Predicate<SchemaId> admitted) {
        this.in = in;
        this.admitted = admitted;
        keys = new Side(true, contract.keys() != null);
        values = new Side(false, contract.values() != null);
    }

    /** Whether all records of the batch name schemas that the contract has admitted before. */
    static boolean admits(ByteBuffer batch, Contract contract, Predicate<SchemaId> admitted) {
        ByteBuffer in = batch.slice();
        if (!contract.isOfIds()
                || in.limit() < BatchHeader.BYTES
                || in.limit() > MAX_BYTES
                || BatchHeader.compressionId(in, 0) != 0) {
            return false;
        }
        try {
            return new IdSkim(in.position(BatchHeader.BYTES), contract, admitted).records();
        } catch (BufferUnderflowException | IllegalArgumentException | IndexOutOfBoundsException malformed) {
            return false;
        }
    }

    private boolean records() {
        while (in.hasRemaining()) {
            ByteUtils.readVarint(in);
            in.get();
            ByteUtils.readVarlong(in);
            ByteUtils.readVarint(in);
            keys.data();
            values.data();
            boolean tombstone = values.length < 0;
            for (int headers = ByteUtils.readVarint(in); headers > 0; headers--) {
                int nameLength = field();
                int nameAt = in.position() - nameLength;
                int length = field();
                keys.header(nameAt, nameLength, length);
                values.header(nameAt, nameLength, length);
            }
            if (!tombstone && !(keys.passes() && values.passes())) {
                return false;
            }
        }
        return true;
    }

    /** Skips bytes behind their length, and returns that; it is negative for null. */
    private int field() {
        int length = ByteUtils.readVarint(in);
        in.position(in.position() + Math.max(0, length));
        return length;
    }

    /** The keys or the values of the batch. */
    private final class Side {
        private final boolean key;
        private final boolean checked;
        private final ByteBuffer headerName;
        private int at;
        private int length;
        private int headerAt;
        private int headerLength;

        /** The last prefix that passed, as an unsigned number. */
        private long lastId = -1;

        private @Nullable SchemaId lastAdmitted;

        Side(boolean key, boolean checked) {
            this.key = key;
            this.checked = checked;
            headerName = ByteBuffer.wrap(Framing.header(key).getBytes(StandardCharsets.UTF_8));
        }

        void data() {
            length = field();
            at = in.position() - length;
            headerLength = 0;
        }

        /** The header's value ends at the buffer's position. */
        void header(int nameAt, int nameLength, int valueLength) {
            if (nameLength == headerName.limit() && in.slice(nameAt, nameLength).equals(headerName)) {
                headerAt = in.position() - valueLength;
                headerLength = valueLength;
            }
        }

        boolean passes() {
            if (!checked || length < 0) {
                return true;
            }
            if (headerLength > 0) {
                return isAdmitted(headerAt, headerLength);
            }
            if (length < ID_FRAME_BYTES || in.get(at) != 0) {
                return isAdmitted(at, length);
            }
            long id = Integer.toUnsignedLong(in.getInt(at + 1));
            boolean passes = id == lastId || isAdmitted(at, length);
            lastId = passes ? id : lastId;
            return passes;
        }

        private boolean isAdmitted(int from, int bytes) {
            SchemaId id = SchemaId.read(key, in.slice(from, bytes));
            boolean passes = id != null && (id.equals(lastAdmitted) || admitted.test(id));
            lastAdmitted = passes ? id : lastAdmitted;
            return passes;
        }
    }
}
