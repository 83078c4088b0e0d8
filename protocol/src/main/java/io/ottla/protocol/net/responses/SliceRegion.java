package io.ottla.protocol.net.responses;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.DefaultFileRegion;
import io.ottla.storage.LogSlice;
import java.io.IOException;

/**
 * A slice of a log on its way to a socket, by {@code sendfile} where the transport can. A file that turns out shorter than
 * the slice makes the write fail, and that closes the connection.
 */
final class SliceRegion extends DefaultFileRegion {
    private final LogSlice slice;
    private long copied;

    /** Takes the slice over. */
    SliceRegion(LogSlice slice) {
        super(slice.channel(), slice.position(), slice.length());
        this.slice = slice;
    }

    /**
     * How much has been sent. Every transport asks for that before and after it sends a part: where the log was cut meanwhile, what stands
     * in the file may be other records, and the connection ends before anybody takes them for these (safety rule R4).
     */
    @Override
    public long transferred() {
        checkNotTruncated();
        return super.transferred();
    }

    /** Reads a part of the slice into a direct buffer, which the caller owns. */
    ByteBuf read(ByteBufAllocator allocator, long offset, int length) throws IOException {
        ByteBuf chunk = allocator.directBuffer(length, length);
        try {
            while (chunk.isWritable()) {
                if (chunk.writeBytes(slice.channel(), position() + offset + chunk.writerIndex(), chunk.writableBytes())
                        < 0) {
                    throw new IOException("segment " + slice.segmentBaseOffset() + " ends inside a response");
                }
            }
            checkNotTruncated();
            copied += length;
            return chunk.retain();
        } finally {
            chunk.release();
        }
    }

    private void checkNotTruncated() {
        if (slice.isOutdated()) {
            throw new OutdatedSliceException(slice.segmentBaseOffset());
        }
    }

    /** Gives the slice back instead of closing its file, which others read too. */
    @Override
    protected void deallocate() {
        if (super.transferred() + copied < count()) {
            slice.failed();
        }
        slice.release();
    }
}
