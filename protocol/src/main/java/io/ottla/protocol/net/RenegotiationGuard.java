package io.ottla.protocol.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;

/**
 * Refuses TLS renegotiation before it reaches the engine. The JDK's own switch has no effect in a JVM that served TLS
 * before the node started. Reads only record headers, which are not encrypted. Confined to the event loop.
 */
final class RenegotiationGuard extends ChannelInboundHandlerAdapter {
    private static final int HANDSHAKE_RECORD = 22;

    /** The content type, two bytes of version and two bytes of length. */
    private static final int HEADER_BYTES = 5;

    private final SslHandler tls;
    private final Runnable refuse;
    private int headerBytesRead;
    private int lastTwoBytes;
    private int bodyBytesLeft;
    private boolean refused;

    RenegotiationGuard(SslHandler tls, Runnable refuse) {
        this.tls = tls;
        this.refuse = refuse;
    }

    /** TLS 1.3 has no renegotiation, so its connections drop the guard. */
    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        tls.handshakeFuture().addListener(done -> {
            if (done.isSuccess() && tls.engine().getSession().getProtocol().equals("TLSv1.3")) {
                context.pipeline().remove(this);
            }
        });
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (refused) {
            bytes.release();
        } else if (renegotiates(bytes)) {
            refused = true;
            bytes.release();
            refuse.run();
        } else {
            context.fireChannelRead(bytes);
        }
    }

    private boolean renegotiates(ByteBuf bytes) {
        int index = bytes.readerIndex() + bodyBytesLeft;
        while (index < bytes.writerIndex()) {
            int value = bytes.getUnsignedByte(index++);
            if (headerBytesRead == 0
                    && value == HANDSHAKE_RECORD
                    && tls.handshakeFuture().isSuccess()) {
                return true;
            }
            lastTwoBytes = ((lastTwoBytes << Byte.SIZE) | value) & 0xffff;
            headerBytesRead++;
            if (headerBytesRead == HEADER_BYTES) {
                headerBytesRead = 0;
                index += lastTwoBytes;
            }
        }
        bodyBytesLeft = index - bytes.writerIndex();
        return false;
    }
}
