package io.ottla.protocol.net.sockets;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.RecvByteBufAllocator.DelegatingHandle;
import io.netty.channel.RecvByteBufAllocator.ExtendedHandle;
import io.netty.util.UncheckedBooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Lets a handler choose the buffer of the socket's next read, so that a large frame arrives where it stays. */
public final class ChosenReads implements RecvByteBufAllocator {
    /** Asked on the event loop before each read. */
    public interface Chooser {
        /** Returns an empty direct buffer, or null for Netty's own choice. The buffer comes back as the next message, or is released. */
        @Nullable
        ByteBuf choose();
    }

    private final Chooser chooser;
    private final RecvByteBufAllocator ordinary;

    private ChosenReads(Chooser chooser, RecvByteBufAllocator ordinary) {
        this.chooser = chooser;
        this.ordinary = ordinary;
    }

    /** Call it before the first read, and only if the chooser's handler is the first that sees the bytes: not behind TLS. */
    public static void install(Channel channel, Chooser chooser) {
        RecvByteBufAllocator ordinary = channel.config().getRecvByteBufAllocator();
        channel.config().setRecvByteBufAllocator(new ChosenReads(chooser, ordinary));
    }

    @Override
    public ExtendedHandle newHandle() {
        return new Reads((ExtendedHandle) ordinary.newHandle());
    }

    private final class Reads extends DelegatingHandle implements ExtendedHandle {
        private final ExtendedHandle ordinaryReads;

        Reads(ExtendedHandle ordinaryReads) {
            super(ordinaryReads);
            this.ordinaryReads = ordinaryReads;
        }

        @Override
        public ByteBuf allocate(ByteBufAllocator allocator) {
            ByteBuf chosen = chooser.choose();
            return chosen != null ? chosen : ordinaryReads.allocate(allocator);
        }

        @Override
        public boolean continueReading(UncheckedBooleanSupplier mayHaveMore) {
            return ordinaryReads.continueReading(mayHaveMore);
        }
    }
}
