package io.ottla.protocol.outbound.connection;

import akka.NotUsed;
import akka.actor.typed.ActorSystem;
import akka.io.Inet;
import akka.io.TcpSO;
import akka.stream.ActorAttributes;
import akka.stream.TLSClosing;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Tcp;
import akka.util.ByteString;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;

/** Connections by Akka Streams' TCP. */
final class AkkaSockets {
    private AkkaSockets() {}

    static Sockets.Socket<ByteString> to(ActorSystem<?> system, Sockets.Target target) {
        return new Sockets.Socket<>(
                flow(Tcp.get(system), target).mapMaterializedValue(any -> NotUsed.getInstance()),
                ActorAttributes.dispatcher(Sockets.DISPATCHER));
    }

    private static Flow<ByteString, ByteString, ?> flow(Tcp tcp, Sockets.Target target) {
        InetSocketAddress address = InetSocketAddress.createUnresolved(target.host(), target.port());
        List<Inet.SocketOption> options = List.of(TcpSO.tcpNoDelay(true));
        Optional<Duration> timeout = Optional.of(target.connectTimeout());
        Supplier<SSLEngine> engines = target.tls();
        if (engines == null) {
            return tcp.outgoingConnection(address, Optional.empty(), options, true, timeout, Optional.empty());
        }
        return tcp.outgoingConnectionWithTls(
                address,
                engines,
                Optional.empty(),
                options,
                timeout,
                Optional.empty(),
                verifiedByEngine -> Optional.empty(),
                TLSClosing.eagerClose());
    }
}
