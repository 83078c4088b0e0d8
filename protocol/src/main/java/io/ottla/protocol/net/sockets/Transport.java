package io.ottla.protocol.net.sockets;

import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.ServerSocketChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The way to sockets: Linux's epoll with real {@code sendfile}, or Java's own selectors where that is absent. */
public enum Transport {
    EPOLL,
    NIO;

    private static final Logger LOG = LoggerFactory.getLogger(Transport.class);

    public static Transport best() {
        return Epoll.isAvailable() ? EPOLL : NIO;
    }

    public EventLoopGroup eventLoops(int threads) {
        IoHandlerFactory handlers = this == EPOLL ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
        return new MultiThreadIoEventLoopGroup(threads, new DefaultThreadFactory("kafka-port"), handlers);
    }

    public Class<? extends ServerSocketChannel> serverChannel() {
        return this == EPOLL ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
    }

    Class<? extends SocketChannel> channel() {
        return this == EPOLL ? EpollSocketChannel.class : NioSocketChannel.class;
    }

    /**
     * Flushes with {@code TCP_CORK}, where the transport has it. Headers and file regions take a system call each. Uncorked, each
     * call sends a packet and wakes the reader.
     */
    public static void flushCorked(Channel channel) {
        setCork(channel, true);
        try {
            channel.flush();
        } finally {
            setCork(channel, false);
        }
    }

    private static void setCork(Channel channel, boolean corked) {
        if (channel instanceof EpollSocketChannel socket && socket.isActive()) {
            try {
                socket.config().setTcpCork(corked);
            } catch (ChannelException unsupported) {
                LOG.debug("cannot set TCP_CORK on {}", channel, unsupported);
            }
        }
    }
}
