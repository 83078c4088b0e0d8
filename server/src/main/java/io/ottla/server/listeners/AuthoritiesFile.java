package io.ottla.server.listeners;

import static java.nio.charset.StandardCharsets.UTF_8;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import io.ottla.actors.journal.DurableFile;
import io.ottla.keys.Reloader;
import io.ottla.keys.UsedCertificates;
import io.ottla.protocol.tls.Pem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** What a listener's clients are to trust as a PEM file, because a worker's clients can follow a file but not a setting. */
public final class AuthoritiesFile {
    private static final Duration RELOAD_INTERVAL = Duration.ofMillis(500);

    private final Path file;
    private final Supplier<List<X509Certificate>> trusted;
    private final Reloader reloader;

    /** Writes the file. Blocks. */
    public AuthoritiesFile(Path file, Supplier<List<X509Certificate>> trusted) {
        this.file = file;
        this.trusted = trusted;
        this.reloader = new Reloader("Connect", "trust store", trusted.get());
        write();
    }

    /** A listener's trust store names the authorities of its clients, so its own chain is added. Without one, the JVM's count. */
    public static List<X509Certificate> forClientsOf(UsedCertificates listener) {
        return Stream.concat(
                        (listener.trusted().isEmpty() ? JvmAuthorities.ALL : listener.trusted()).stream(),
                        listener.presented().stream())
                .distinct()
                .toList();
    }

    private static final class JvmAuthorities {
        static final List<X509Certificate> ALL = read();

        private static List<X509Certificate> read() {
            try {
                TrustManagerFactory factory =
                        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
                factory.init((KeyStore) null);
                return List.of(((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers());
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("cannot read the JVM's trust store: " + e.getMessage(), e);
            }
        }
    }

    public Path path() {
        return file;
    }

    /** Keeps the file current for as long as the actor system runs. */
    public AuthoritiesFile follow(ActorSystem<?> system) {
        system.scheduler()
                .scheduleWithFixedDelay(
                        RELOAD_INTERVAL,
                        RELOAD_INTERVAL,
                        this::refresh,
                        system.dispatchers().lookup(DispatcherSelector.blocking()));
        return this;
    }

    /** Writes the file again if the authorities have changed. It keeps the last ones while the listener has none. Blocks. */
    synchronized void refresh() {
        List<X509Certificate> now = trusted.get();
        if (!now.isEmpty()) {
            reloader.refresh(now, this::write);
        }
    }

    private void write() {
        try {
            StringBuilder text = new StringBuilder();
            for (X509Certificate authority : trusted.get()) {
                text.append(Pem.block("CERTIFICATE", authority.getEncoded()));
            }
            DurableFile.replace(file, ByteBuffer.wrap(text.toString().getBytes(UTF_8)));
        } catch (IOException | CertificateEncodingException e) {
            throw new IllegalStateException("cannot write " + file + ": " + e.getMessage(), e);
        }
    }
}
