package io.ottla.protocol.net.sockets;

import akka.util.ByteString;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import io.ottla.protocol.outbound.connection.Delivery;
import io.ottla.protocol.outbound.connection.ResponseReader;
import io.ottla.protocol.outbound.connection.Sockets;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/** The Netty side of a {@link ChannelStage}. Only {@link #connect} may be called outside the event loop. */
final class OutgoingChannel {
    /** How long the peer has to read the last bytes and close. */
    private static final int LINGER_SECONDS = 5;

    /** What the channel reports, in order. */
    sealed interface Event {}

    record Read(Delivery response) implements Event {}

    record Failed(Throwable cause) implements Event {}

    enum Signal implements Event {
        WRITABLE,
        CLOSED
    }

    private final Sockets.Target target;
    private final ChannelGroup group;
    private final ResponseReader.Memory memory;
    private final Consumer<Event> listener;
    private volatile @Nullable SocketChannel channel;
    private @Nullable ResponseInput input;
    private volatile boolean closed;

    OutgoingChannel(Sockets.Target target, ChannelGroup group, ResponseReader.Memory memory, Consumer<Event> listener) {
        this.memory = memory;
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
        if (open != null && input != null) {
            input.reader().sent(bytes);
            var _ = open.writeAndFlush(Unpooled.wrappedBuffer(bytes.toArrayUnsafe()), open.voidPromise());
        }
    }

    /** In order, the peer gets what was written: a socket that is closed with unread bytes would reset the connection. */
    void close(boolean inOrder) {
        closed = true;
        if (input != null) {
            input.close();
        }
        SocketChannel open = channel;
        if (open == null || !open.isActive()) {
            return;
        }
        if (inOrder) {
            open.config().setAutoRead(true);
            open.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(written -> open.shutdownOutput());
            Runnable close = open::close;
            var _ = open.eventLoop().schedule(close, LINGER_SECONDS, TimeUnit.SECONDS);
        } else {
            // Otherwise the kernel goes on sending requests that have been given up.
            open.config().setSoLinger(0);
            var _ = open.close();
        }
    }

    /** Runs on the event loop. */
    private final class Handler extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRegistered(ChannelHandlerContext context) {
            group.add(context.channel());
        }

        @Override
        public void channelActive(ChannelHandlerContext context) {
            channel = (SocketChannel) context.channel();
            if (closed) {
                var _ = context.close();
                return;
            }
            input = new ResponseInput(
                    context.channel(),
                    memory,
                    response -> listener.accept(new Read(response)),
                    OutgoingChannel.this::reportFailure);
            Supplier<SSLEngine> tls = target.tls();
            if (tls == null) {
                ChosenReads.install(context.channel(), input::bufferToReadInto);
            } else {
                SslHandler handler = new SslHandler(tls.get());
                handler.setHandshakeTimeoutMillis(0); // The login's time-out covers the handshake.
                context.pipeline().addFirst(handler);
            }
            listener.accept(Signal.WRITABLE);
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            if (input == null) {
                ReferenceCountUtil.release(bytes);
            } else {
                input.add((ByteBuf) bytes);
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
            reportFailure(
                    failure instanceof DecoderException && failure.getCause() != null ? failure.getCause() : failure);
            var _ = context.close();
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            listener.accept(Signal.CLOSED);
        }
    }
}
