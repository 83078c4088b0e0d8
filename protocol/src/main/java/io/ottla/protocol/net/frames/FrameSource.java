package io.ottla.protocol.net.frames;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/** Cuts a connection's bytes into frames. */
public interface FrameSource {
    /** The next whole frame, or null if there is none yet. */
    @Nullable
    RequestFrame next(ByteBuf in) throws BadFrameException;
}
