package io.ottla.serdes.registry;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.SecureRandom;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** TLS for a client that outlives its stores. It looks at their files before each connection, and keeps what it has while they are unusable. */
final class ReloadingTls extends SSLContextSpi {
    private static final Logger LOG = LoggerFactory.getLogger(ReloadingTls.class);

    private final List<Path> files;
    private final Supplier<SSLContext> load;
    private SSLContext loaded;
    private List<String> loadedVersion;
    private List<String> reportedVersion = List.of();

    private ReloadingTls(List<Path> files, Supplier<SSLContext> load) {
        this.files = files;
        this.load = load;
        loadedVersion = version();
        loaded = load.get();
    }

    /** Loads the files now, and throws what {@code load} throws. */
    static SSLContext following(List<Path> files, Supplier<SSLContext> load) {
        ReloadingTls tls = new ReloadingTls(files, load);
        return new SSLContext(tls, tls.loaded.getProvider(), tls.loaded.getProtocol()) {};
    }

    private synchronized SSLContext current() {
        List<String> version = version();
        if (!version.equals(loadedVersion)) {
            try {
                loaded = load.get();
                loadedVersion = version;
            } catch (RuntimeException unusable) {
                if (!version.equals(reportedVersion)) {
                    LOG.warn(
                            "The registry client cannot apply its changed stores, and keeps the loaded ones: {}",
                            unusable.getMessage());
                }
                reportedVersion = version;
            }
        }
        return loaded;
    }

    private List<String> version() {
        return files.stream().map(ReloadingTls::versionOf).toList();
    }

    private static String versionOf(Path file) {
        try {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return attributes.fileKey() + " " + attributes.lastModifiedTime() + " " + attributes.size();
        } catch (IOException reportedByTheLoad) {
            return "unreadable";
        }
    }

    @Override
    protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random) {
        throw new UnsupportedOperationException("the keys come from the files " + files);
    }

    @Override
    protected SSLSocketFactory engineGetSocketFactory() {
        return current().getSocketFactory();
    }

    @Override
    protected SSLServerSocketFactory engineGetServerSocketFactory() {
        return current().getServerSocketFactory();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine() {
        return current().createSSLEngine();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine(String host, int port) {
        return current().createSSLEngine(host, port);
    }

    @Override
    protected SSLSessionContext engineGetServerSessionContext() {
        return current().getServerSessionContext();
    }

    @Override
    protected SSLSessionContext engineGetClientSessionContext() {
        return current().getClientSessionContext();
    }

    @Override
    protected SSLParameters engineGetDefaultSSLParameters() {
        return current().getDefaultSSLParameters();
    }

    @Override
    protected SSLParameters engineGetSupportedSSLParameters() {
        return current().getSupportedSSLParameters();
    }
}
