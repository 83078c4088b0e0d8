package io.ottla.protocol.net.sockets;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.stream.ActorAttributes;
import akka.stream.javadsl.Flow;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.ottla.protocol.outbound.connection.Delivery;
import io.ottla.protocol.outbound.connection.ResponseReader;
import io.ottla.protocol.outbound.connection.Sockets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Outgoing connections on the event loops of a Kafka port. Each stream runs on the loop of its channel, so bytes pass between
 * the two without waking a thread. The stages of such a stream must not block.
 */
public final class EventLoopSockets implements Sockets {
    private final Transport transport;
    private final List<EventLoopDispatcher> dispatchers = new ArrayList<>();
    private final ChannelGroup channels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);
    private final AtomicInteger opened = new AtomicInteger();

    public EventLoopSockets(Transport transport, EventLoopGroup eventLoops) {
        this.transport = transport;
        eventLoops.forEach(loop -> dispatchers.add(new EventLoopDispatcher((EventLoop) loop)));
    }

    @Override
    public Socket<Delivery> to(ActorSystem<?> system, Target target, ResponseReader.Memory memory) {
        EventLoopDispatcher dispatcher = dispatchers.get(Math.floorMod(opened.getAndIncrement(), dispatchers.size()));
        Bootstrap bootstrap = new Bootstrap()
                .group(dispatcher.loop())
                .channel(transport.channel())
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.ALLOCATOR, SocketBuffers.ALLOCATOR)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int)
                        target.connectTimeout().toMillis());
        ChannelStage stage = new ChannelStage(
                bootstrap, channels, target, memory, system.dispatchers().lookup(DispatcherSelector.blocking()));
        return new Socket<>(
                Flow.fromGraph(stage),
                ActorAttributes.dispatcher(dispatcher.registerIn(system)).and(new Timers(dispatcher.loop())));
    }

    /** Closes all channels, also later ones. Event loops that shut down without a quiet period may leave theirs open. */
    public void close() {
        channels.close().awaitUninterruptibly();
    }
}
