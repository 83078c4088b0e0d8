package io.ottla.protocol.net.frames;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ottla.protocol.net.memory.RequestBudgets;
import io.ottla.protocol.net.memory.RequestMemory;
import io.ottla.protocol.net.memory.ReservationQueue;
import org.jspecify.annotations.Nullable;

/**
 * Cuts a connection's bytes into requests.
 *
 * <pre>
 *   | length (int32) | length bytes: header and body | length | ...
 * </pre>
 *
 * <p>Every frame gets a buffer of its own. Up to 64 KiB that buffer grows with the bytes that arrive, so a claimed length costs
 * nothing. To grow further or to complete, the frame reserves its whole length; after that it never waits for memory.
 *
 * <p>While half of the budget is free, a large frame counts for the next one as if its bytes had arrived again. That frame gets its
 * buffer at once, and the socket reads into it ({@link #bufferToReadInto}). Runs on the connection's event loop.
 */
public final class FrameDecoder implements FrameSource {
    /** The smallest request: api key, version, correlation id and the length of an absent client id. */
    public static final int MIN_FRAME_BYTES = 8;

    /** What a request costs besides its bytes: its objects on the heap. */
    static final int FRAME_OVERHEAD_BYTES = 512;

    private static final int MIN_CAPACITY_BYTES = 4096;
    private static final int GROWTH = 4;

    /** From this size on, a copy costs more than another system call. */
    static final int LARGE_BYTES = 32 * 1024;
    /** A read that is expected to begin a large frame takes no more. */
    private static final int FIRST_READ_BYTES = 256;
    /** Room behind a large frame. The read that ends it also finds the next one's length, or that nothing follows. */
    private static final int SPARE_BYTES = 16;

    private final ByteBufAllocator allocator;
    private final RequestBudgets budgets;
    private final int maxFrameBytes;
    private final Runnable onMemory;
    private final MinimumRate rate = new MinimumRate();

    private int lengthBytesRead;
    private int length;
    private int keyBytesRead;
    private short apiKey;
    private @Nullable ByteBuf partial;
    private @Nullable ByteBuf lent;
    /** The length of the previous frame if it was large, else 0. */
    private int previousLarge;

    private int prefixBytes;
    private boolean reserved;
    private boolean exempt;
    private ReservationQueue.@Nullable Entry queued;
    private volatile boolean granted;

    /** Creates a decoder. {@code onMemory} runs, on any thread, when a request that had to wait has got its memory. */
    public FrameDecoder(ByteBufAllocator allocator, RequestBudgets budgets, int maxFrameBytes, Runnable onMemory) {
        this.allocator = allocator;
        this.budgets = budgets;
        this.maxFrameBytes = maxFrameBytes;
        this.onMemory = onMemory;
    }

    /**
     * The next whole request. Null when {@code in} is used up, or when the request {@link #awaitsMemory}; its bytes then stay in {@code in}.
     *
     * @throws BadFrameException when the length cannot be that of a request; nothing more may be decoded
     */
    @Override
    public @Nullable RequestFrame next(ByteBuf in) throws BadFrameException {
        if (lengthBytesRead < Integer.BYTES && !readLength(in)) {
            return null;
        }
        while (keyBytesRead < Short.BYTES && in.isReadable()) {
            apiKey = (short) ((apiKey << Byte.SIZE) | in.readUnsignedByte());
            keyBytesRead++;
        }
        int take = Math.min(in.readableBytes(), missingBytes());
        int needed = received() + take;
        if (take == 0 || !(reserved || growPrefix(needed) || reserve())) {
            return null;
        }
        ByteBuf buffer = bufferFor(needed).writeBytes(in, take);
        return needed == length ? finish(buffer) : null;
    }

    /** See {@code ChosenReads.Chooser}. Call it only when all bytes that were read have been through {@link #next}. */
    public @Nullable ByteBuf bufferToReadInto() {
        ByteBuf buffer = partial;
        if (buffer != null && length >= LARGE_BYTES && buffer.isWritable()) {
            lent = buffer.slice(buffer.writerIndex(), buffer.writableBytes())
                    .clear()
                    .retain();
            return lent;
        }
        lent = null;
        return buffer == null && previousLarge > 0 ? allocator.ioBuffer(FIRST_READ_BYTES, FIRST_READ_BYTES) : null;
    }

    /**
     * Takes over what the socket has read, and returns what is left for {@link #next}. Of a read into the frame's buffer, that is the
     * frame's last byte and what follows it, because only {@link #next} completes a frame.
     */
    @SuppressWarnings("ReferenceEquality") // a buffer's equals compares contents
    public ByteBuf takeInPlace(ByteBuf read) {
        ByteBuf buffer = partial;
        if (read != lent || buffer == null) {
            return read;
        }
        lent = null;
        int inPlace = Math.min(read.readableBytes(), missingBytes() - 1);
        buffer.writerIndex(buffer.writerIndex() + inPlace);
        ByteBuf rest = Unpooled.wrappedBuffer(ByteBufUtil.getBytes(read.skipBytes(inPlace)));
        read.release();
        return rest;
    }

    /** From now on, requests up to the ordinary size take their memory even beyond the limit. */
    public void exemptFromWaiting() {
        exempt = true;
    }

    public boolean awaitsMemory() {
        return queued != null && !granted;
    }

    /** Whether an incomplete request holds memory for its whole length. */
    public boolean hasReservation() {
        return reserved || granted;
    }

    /** How many bytes the current request lacks; 0 while its length is unknown. */
    int missingBytes() {
        return lengthBytesRead < Integer.BYTES ? 0 : length - received();
    }

    /** Samples the current request. Returns true if it is below the minimum rate while others wait for its budget. */
    public boolean delaysOthers(long nowNanos) {
        return hasReservation() && rate.isMissed(nowNanos, received(), length) && budget().isAwaited();
    }

    /** Drops an incomplete request and releases its memory. */
    public void close() {
        if (partial != null) {
            partial.release();
        }
        ReservationQueue.Entry entry = queued;
        if (entry != null) {
            budget().cancel(entry);
            queued = null;
            granted = false;
        } else if (reserved) {
            budget().release(cost());
        }
        releasePrefix();
        reset();
    }

    private boolean readLength(ByteBuf in) throws BadFrameException {
        if (lengthBytesRead == 0 && in.readableBytes() >= Integer.BYTES) {
            length = in.readInt();
            lengthBytesRead = Integer.BYTES;
        }
        while (lengthBytesRead < Integer.BYTES && in.isReadable()) {
            length = (length << Byte.SIZE) | in.readUnsignedByte();
            lengthBytesRead++;
        }
        if (lengthBytesRead < Integer.BYTES) {
            return false;
        }
        if (length < MIN_FRAME_BYTES || length > maxFrameBytes) {
            throw BadFrameException.ofLength(
                    length,
                    "allowed are " + MIN_FRAME_BYTES + " to " + maxFrameBytes
                            + " (socket.request.max.bytes, and 5/16 of -XX:MaxDirectMemorySize)");
        }
        return true;
    }

    private int received() {
        return partial == null ? keyBytesRead : partial.writerIndex();
    }

    private RequestMemory budget() {
        return budgets.forRequest(apiKey, length);
    }

    private long cost() {
        return (long) length + FRAME_OVERHEAD_BYTES;
    }

    /** Returns whether the request can do without a reservation so far. Nothing waits for prefix memory: that could deadlock. */
    private boolean growPrefix(int needed) {
        boolean trusted = previousLarge > 0 && budget().canSpare(cost());
        int proven = trusted ? Math.max(needed, Math.min(previousLarge, length)) : needed;
        if (needed == length || proven > RequestBudgets.SMALL_BYTES || queued != null) {
            return false;
        }
        if (needed > prefixBytes) {
            int most = Math.min(length, RequestBudgets.SMALL_BYTES);
            int capacity = Math.min(most, Math.max(MIN_CAPACITY_BYTES, proven * GROWTH));
            if (!budgets.prefixes().tryHold((long) capacity - prefixBytes)) {
                return false;
            }
            prefixBytes = capacity;
        }
        return true;
    }

    /** Reserves the whole length, or queues for it and returns false. */
    private boolean reserve() {
        if (queued != null) {
            if (!granted) {
                return false;
            }
            queued = null;
            granted = false;
        } else if (exempt && length <= RequestBudgets.ORDINARY_BYTES) {
            budget().hold(cost());
        } else if (!budget().tryHold(cost())) {
            queued = budget().enqueue(cost(), this::onGranted);
            return false;
        }
        reserved = true;
        releasePrefix();
        return true;
    }

    private void onGranted() {
        granted = true;
        onMemory.run();
    }

    private void releasePrefix() {
        if (prefixBytes > 0) {
            budgets.prefixes().release(prefixBytes);
            prefixBytes = 0;
        }
    }

    private ByteBuf bufferFor(int needed) {
        ByteBuf buffer = partial;
        if (buffer == null) {
            buffer = allocator
                    .directBuffer(capacityFor(needed), length + SPARE_BYTES)
                    .writeShort(apiKey);
            partial = buffer;
        } else if (buffer.capacity() < needed) {
            buffer.capacity(capacityFor(needed));
        }
        return buffer;
    }

    /** A huge buffer is slow to allocate, so a client has to send the ordinary size first. */
    private int capacityFor(int needed) {
        int capacity = prefixBytes;
        if (reserved) {
            capacity =
                    needed > RequestBudgets.ORDINARY_BYTES ? length : Math.min(length, RequestBudgets.ORDINARY_BYTES);
        }
        return capacity == length && needed < length && length >= LARGE_BYTES ? length + SPARE_BYTES : capacity;
    }

    private RequestFrame finish(ByteBuf whole) {
        RequestFrame frame = new RequestFrame(whole, budget(), cost());
        previousLarge = length >= LARGE_BYTES ? length : 0;
        reset();
        return frame;
    }

    private void reset() {
        partial = null;
        lent = null;
        reserved = false;
        lengthBytesRead = 0;
        keyBytesRead = 0;
        length = 0;
        rate.reset();
    }
}
