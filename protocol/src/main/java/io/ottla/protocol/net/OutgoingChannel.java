package io.ottla.protocol.net;

import akka.util.ByteString;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.concurrent.ScheduledFuture;
import io.ottla.protocol.outbound.Sockets;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/** The Netty side of a {@link ChannelStage}. Thread-safe. */
final class OutgoingChannel {
    /** How long the peer has to read the last bytes and close. */
    private static final int LINGER_SECONDS = 5;

    /** What the channel reports, in order. */
    sealed interface Event {}

    record Read(ByteString bytes) implements Event {}

    record Failed(Throwable cause) implements Event {}

    enum Signal implements Event {
        WRITABLE,
        CLOSED
    }

    private final Sockets.Target target;
    private final ChannelGroup group;
    private final Consumer<Event> listener;
    private volatile @Nullable SocketChannel channel;
    private volatile boolean closed;

    OutgoingChannel(Sockets.Target target, ChannelGroup group, Consumer<Event> listener) {
        this.target = target;
        this.group = group;
        this.listener = listener;
    }

    /** Blocks while the host name is looked up. */
    void connect(Bootstrap bootstrap) {
        if (bootstrap.config().group().isShuttingDown()) {
            // Netty would refuse too, but with a stack trace in the log.
            reportFailure(new IOException("this node's Kafka port is closed"));
            return;
        }
        try {
            ChannelFuture connecting = bootstrap
                    .clone()
                    .handler(new Handler())
                    .connect(InetAddress.getByName(target.host()), target.port());
            // A closed event loop runs no listener, but fails the future at once.
            if (connecting.isDone()) {
                reportFailure(connecting.cause());
            } else {
                connecting.addListener(done -> reportFailure(done.cause()));
            }
        } catch (IOException | RuntimeException failure) {
            reportFailure(failure);
        }
    }

    private void reportFailure(@Nullable Throwable cause) {
        if (cause != null) {
            listener.accept(new Failed(cause));
        }
    }

    boolean isWritable() {
        SocketChannel open = channel;
        return open != null && open.isWritable();
    }

    /** Call it only after {@link #isWritable}. */
    void write(ByteString bytes) {
        SocketChannel open = channel;
        if (open != null) {
            ChannelFuture unused =
                    open.writeAndFlush(Unpooled.wrappedBuffer(bytes.toArrayUnsafe()), open.voidPromise());
        }
    }

    void setReading(boolean reading) {
        SocketChannel open = channel;
        if (open != null && open.config().isAutoRead() != reading) {
            open.config().setAutoRead(reading);
        }
    }

    /** In order, the peer gets what was written: a socket that is closed with unread bytes would reset the connection. */
    void close(boolean inOrder) {
        closed = true;
        SocketChannel open = channel;
        if (open == null || !open.isActive()) {
            return;
        }
        if (inOrder) {
            setReading(true);
            open.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(written -> open.shutdownOutput());
            Runnable close = open::close;
            ScheduledFuture<?> unused = open.eventLoop().schedule(close, LINGER_SECONDS, TimeUnit.SECONDS);
        } else {
            ChannelFuture unused = open.close();
        }
    }

    /** Runs on the event loop. */
    private final class Handler extends SimpleChannelInboundHandler<ByteBuf> {
        private ByteString read = ByteString.emptyByteString();

        @Override
        public void channelRegistered(ChannelHandlerContext context) {
            group.add(context.channel());
        }

        @Override
        public void channelActive(ChannelHandlerContext context) {
            channel = (SocketChannel) context.channel();
            if (closed) {
                ChannelFuture unused = context.close();
                return;
            }
            Supplier<SSLEngine> tls = target.tls();
            if (tls != null) {
                SslHandler handler = new SslHandler(tls.get());
                handler.setHandshakeTimeoutMillis(0); // The login's time-out covers the handshake.
                context.pipeline().addFirst(handler);
            }
            listener.accept(Signal.WRITABLE);
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
            if (!closed) {
                read = read.concat(ByteString.fromArrayUnsafe(ByteBufUtil.getBytes(bytes)));
            }
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            if (!read.isEmpty()) {
                listener.accept(new Read(read));
                read = ByteString.emptyByteString();
            }
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext context) {
            listener.accept(Signal.WRITABLE);
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof SslHandshakeCompletionEvent handshake
                    && !(handshake.cause() instanceof ClosedChannelException)) {
                reportFailure(handshake.cause());
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
            channelReadComplete(context);
            reportFailure(
                    failure instanceof DecoderException && failure.getCause() != null ? failure.getCause() : failure);
            ChannelFuture unused = context.close();
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            channelReadComplete(context);
            listener.accept(Signal.CLOSED);
        }
    }
}
