package io.ottla.server.certificates;

import io.ottla.server.address.HostAndPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listens for one joining node and certifies its key. The {@link JoinToken} exists only in this object, so it works once
 * and the CA's key need not be on any node. Thread-safe.
 */
public final class Invitation implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Invitation.class);
    private static final int MAX_CONNECTIONS = 32;

    private final CertificateAuthority authority;
    private final List<String> hosts;
    private final ServerSocket server;
    private final JoinToken token;
    private final Semaphore connections = new Semaphore(MAX_CONNECTIONS);
    private final AtomicBoolean valid = new AtomicBoolean(true);
    private final CompletableFuture<InetAddress> redeemed = new CompletableFuture<>();

    private Invitation(CertificateAuthority authority, List<String> hosts, HostAndPort address) throws IOException {
        this.authority = authority;
        this.hosts = List.copyOf(hosts);
        this.server = new ServerSocket(address.port(), MAX_CONNECTIONS, InetAddress.getByName(address.host()));
        this.token = JoinToken.random(address.withPort(server.getLocalPort()));
    }

    /** Starts to listen. The certificate will be valid for these hosts, and named after the first. */
    public static Invitation open(CertificateAuthority authority, List<String> hosts, HostAndPort address)
            throws IOException {
        CertificateAuthority.checkHosts(hosts);
        Invitation invitation = new Invitation(authority, hosts, address);
        inBackground(invitation::accept);
        return invitation;
    }

    /** The token that the joining node must bring. */
    public JoinToken token() {
        return token;
    }

    /** Completes with the address of the node that got the certificate. */
    public CompletionStage<InetAddress> redeemed() {
        return redeemed;
    }

    private void accept() {
        try {
            while (!server.isClosed()) {
                connections.acquireUninterruptibly();
                Socket socket = server.accept();
                inBackground(() -> serve(socket));
            }
        } catch (IOException e) {
            redeemed.completeExceptionally(e);
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            String publicKey = token.receive(socket, JoinToken.REQUEST, 1).get(0);
            if (valid.getAndSet(false)) {
                certify(socket, publicKey);
            }
        } catch (IOException e) {
            log.warn(
                    "refused a join request from {}: {}",
                    socket.getInetAddress().getHostAddress(),
                    e.toString());
        } finally {
            connections.release();
        }
    }

    private void certify(Socket socket, String publicKey) {
        try {
            PublicKey key = KeyFactory.getInstance("EC")
                    .generatePublic(new X509EncodedKeySpec(Base64.getDecoder().decode(publicKey)));
            String certificate = authority.certify(key, hosts.get(0), hosts);
            token.send(socket, JoinToken.RESPONSE + publicKey, List.of(certificate, authority.trusted()));
            redeemed.complete(socket.getInetAddress());
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            redeemed.completeExceptionally(e);
        }
    }

    private static void inBackground(Runnable work) {
        Thread thread = new Thread(work, "ottla-invitation");
        thread.setDaemon(true);
        thread.start();
    }

    /** Expires the token. */
    @Override
    public void close() throws IOException {
        valid.set(false);
        server.close();
    }
}
