package io.ottla.protocol.net;

import io.netty.channel.Channel;
import io.ottla.actors.access.Caller;
import io.ottla.protocol.quota.ConnectionRates;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** Turns a listener's accepted channels into {@link Connection}s, or closes them when they are over a limit. Thread-safe. */
final class Acceptor {
    private final PortContext port;
    private final PortSecurity security;
    private final ConnectionRates rates;
    private final AtomicLong numbers = new AtomicLong();
    private final Map<String, AtomicInteger> openByListener = new ConcurrentHashMap<>();

    Acceptor(PortContext port, PortSecurity security, ConnectionRates rates) {
        this.port = port;
        this.security = security;
        this.rates = rates;
    }

    void accept(Channel channel, String listener, InetSocketAddress remote) {
        if (security.isInternal(listener)) {
            serve(channel, listener, remote);
            return;
        }
        InetAddress address = remote.getAddress();
        AtomicInteger open = openByListener.computeIfAbsent(listener, _ -> new AtomicInteger());
        if (open.incrementAndGet() > security.maxConnections(listener)
                || !port.connections().admit(address)) {
            open.decrementAndGet();
            port.metrics().connectionRefused();
            port.warnings()
                    .warn(
                            System.nanoTime(),
                            "refused a connection from " + address.getHostAddress()
                                    + ": over max.connections or max.connections.per.ip");
            channel.close();
            return;
        }
        channel.closeFuture().addListener(closed -> {
            open.decrementAndGet();
            port.connections().leave(address);
        });
        ConnectionGate.admit(rates, channel, listener, address, () -> serve(channel, listener, remote));
    }

    void close() {
        security.close();
    }

    private void serve(Channel channel, String listener, InetSocketAddress remote) {
        Caller caller = new Caller(KafkaPrincipal.ANONYMOUS, remote.getAddress(), listener);
        String id = channel.localAddress() + "-" + remote + "-" + numbers.incrementAndGet();
        Connection connection = new Connection(port, channel, caller, id.replace("/", ""));
        security.find(listener).ifPresent(connection::secure);
        channel.pipeline().addLast(connection);
    }
}
