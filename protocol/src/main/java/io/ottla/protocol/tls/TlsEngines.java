package io.ottla.protocol.tls;

import io.netty.buffer.PooledByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.ReferenceCountUtil;
import io.ottla.actors.config.BrokerSettings;
import java.security.Provider;
import java.security.Security;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;
import org.apache.kafka.common.config.SslClientAuth;

/** Chooses between BoringSSL and the JDK's TLS engine, and configures it. */
final class TlsEngines {
    private static final Set<String> NATIVE_KEYS = Set.of("RSA", "EC");

    static {
        // For the HTTP port, which shares a listener's keys. The JDK has only this process-wide switch.
        System.getProperties().putIfAbsent("jdk.tls.rejectClientInitiatedRenegotiation", "true");
    }

    private TlsEngines() {}

    static SslContext context(
            BrokerSettings settings, TlsFiles.Keys keys, TrustManagerFactory trust, SslClientAuth clientAuth) {
        SslContextBuilder builder = SslContextBuilder.forServer(keys.managers())
                .trustManager(trust)
                .sslProvider(choose(settings, keys))
                .clientAuth(
                        switch (clientAuth) {
                            case REQUIRED -> ClientAuth.REQUIRE;
                            case REQUESTED -> ClientAuth.OPTIONAL;
                            case NONE -> ClientAuth.NONE;
                        });
        if (!settings.getList("ssl.enabled.protocols").isEmpty()) {
            builder.protocols(settings.getList("ssl.enabled.protocols"));
        }
        if (!settings.getList("ssl.cipher.suites").isEmpty()) {
            builder.ciphers(settings.getList("ssl.cipher.suites"));
        }
        provider(settings).ifPresent(builder::sslContextProvider);
        try {
            SslContext context = builder.build();
            // Only an engine checks the names of protocols and cipher suites.
            ReferenceCountUtil.release(context.newEngine(PooledByteBufAllocator.DEFAULT));
            return context;
        } catch (SSLException | IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "check ssl.enabled.protocols and ssl.cipher.suites: " + e.getMessage(), e);
        }
    }

    private static SslProvider choose(BrokerSettings settings, TlsFiles.Keys keys) {
        String wanted = settings.getString("ottla.ssl.engine");
        if (wanted.equals("jdk")) {
            return SslProvider.JDK;
        }
        Optional<String> obstacle = nativeObstacle(settings, keys);
        if (obstacle.isPresent() && wanted.equals("boringssl")) {
            throw new IllegalArgumentException("BoringSSL " + obstacle.get() + "; set ottla.ssl.engine=auto");
        }
        return obstacle.isPresent() ? SslProvider.JDK : SslProvider.OPENSSL;
    }

    private static Optional<String> nativeObstacle(BrokerSettings settings, TlsFiles.Keys keys) {
        if (!settings.getList("ssl.cipher.suites").isEmpty()
                || provider(settings).isPresent()) {
            return Optional.of("cannot follow ssl.cipher.suites or ssl.provider");
        }
        // The JDK's security policy disables older protocols even where an old settings file lists them.
        if (!Set.of("TLSv1.2", "TLSv1.3").containsAll(settings.getList("ssl.enabled.protocols"))) {
            return Optional.of("is used only for TLSv1.2 and TLSv1.3");
        }
        if (!keys.certificates().stream()
                .allMatch(one -> NATIVE_KEYS.contains(one.getPublicKey().getAlgorithm()))) {
            return Optional.of("needs an RSA or EC key");
        }
        return OpenSsl.isAvailable() ? Optional.empty() : Optional.of("does not load on this platform");
    }

    private static Optional<Provider> provider(BrokerSettings settings) {
        return settings.findString("ssl.provider")
                .filter(name -> !name.isEmpty())
                .map(name -> Optional.ofNullable(Security.getProvider(name))
                        .orElseThrow(() -> new IllegalArgumentException(
                                "ssl.provider " + name + " is not installed in this JVM; remove the setting")));
    }
}
