package io.ottla.server.security;

import io.ottla.server.address.HostAndPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.security.cert.CertificateException;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/** How the security of another node's cluster port differs from this node's. Only what the port has sent or done counts. */
enum PeerSecurity {
    SECURED("is secured, and this node is not"),
    OPEN("is not secured, and this node is"),
    OTHER_CA("has another cluster key or CA than this node"),
    REFUSING("does not accept this node's certificate");

    private static final int CONNECT_MS = 2_000;
    private static final int ANSWER_MS = 500;

    /** How Artery begins a connection without TLS. */
    private static final byte[] GREETING = {'A', 'K', 'K', 'A', 1};

    final String words;

    PeerSecurity(String words) {
        this.words = words;
    }

    /** Asks a port. Empty if it fits, is down or says nothing. {@code own} has this node's certificate. Blocks. */
    static Optional<PeerSecurity> of(HostAndPort peer, Optional<SSLSocketFactory> own) {
        // An open node logs an error for a handshake, so one that fits is spared it.
        if (own.isEmpty() && waitsWithoutTls(peer)) {
            return Optional.empty();
        }
        try {
            return handshake(peer, own.orElseGet(() -> (SSLSocketFactory) SSLSocketFactory.getDefault()))
                    .map(difference -> own.isEmpty() ? SECURED : difference);
        } catch (SocketTimeoutException silent) {
            return Optional.empty();
        } catch (IOException closed) {
            return Optional.of(OPEN).filter(_ -> own.isPresent() && waitsWithoutTls(peer));
        }
    }

    private static Optional<PeerSecurity> handshake(HostAndPort peer, SSLSocketFactory own) throws IOException {
        try (Socket socket = connect(peer);
                SSLSocket tls = (SSLSocket) own.createSocket(socket, null, peer.port(), true)) {
            tls.startHandshake();
            // The verdict on a client's certificate comes after the handshake.
            var _ = tls.getInputStream().read();
            return Optional.empty();
        } catch (SSLException failure) {
            if (failure.getCause() instanceof CertificateException) {
                return Optional.of(OTHER_CA);
            } else if (String.valueOf(failure.getMessage()).contains("fatal alert")) {
                return Optional.of(REFUSING);
            }
            throw failure.getCause() instanceof IOException cause ? cause : failure;
        }
    }

    /** A port without TLS waits for more after the greeting. One with TLS closes, and so does a proxy whose target is down. */
    private static boolean waitsWithoutTls(HostAndPort peer) {
        try (Socket socket = connect(peer)) {
            socket.getOutputStream().write(GREETING);
            try {
                var _ = socket.getInputStream().read();
                return false;
            } catch (SocketTimeoutException waits) {
                return true;
            }
        } catch (IOException closed) {
            return false;
        }
    }

    private static Socket connect(HostAndPort peer) throws IOException {
        Socket socket = new Socket();
        try {
            socket.connect(new InetSocketAddress(peer.host(), peer.port()), CONNECT_MS);
            socket.setSoTimeout(ANSWER_MS);
            return socket;
        } catch (IOException failure) {
            socket.close();
            throw failure;
        }
    }
}
