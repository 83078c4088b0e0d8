package io.ottla.protocol.tls;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.keys.Reloader;
import io.ottla.keys.UsedCertificates;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** Loads a listener's key store and trust store. A file's content decides its format. Blocks. */
public final class TlsFiles {
    static final String KEYS = "ssl.keystore";
    static final String TRUST = "ssl.truststore";
    private static final int MAX_FILE_BYTES = 16 * 1024 * 1024;

    private final BrokerSettings settings;

    /** Key managers, the certificates of their keys, and those together with the rest of their chains. */
    record Keys(KeyManagerFactory managers, List<X509Certificate> certificates, List<X509Certificate> chains) {}

    interface Loader<T> {
        T load() throws GeneralSecurityException, IOException;
    }

    TlsFiles(BrokerSettings settings) {
        this.settings = settings;
    }

    /** A value that changes with the key store: with its file, also behind a symbolic link, and with what its references name. */
    public static String keysVersion(BrokerSettings settings) {
        return new TlsFiles(settings).version(KEYS, "ssl.keystore.key", "ssl.keystore.certificate.chain");
    }

    /** Like {@link #keysVersion} for the trust store. */
    public static String trustVersion(BrokerSettings settings) {
        return new TlsFiles(settings).version(TRUST, "ssl.truststore.certificates");
    }

    private String version(String store, String... secrets) {
        try {
            return location(store).map(Reloader::versionOf).orElse("")
                    + Stream.of(secrets).map(settings::findSecret).toList();
        } catch (IllegalArgumentException unresolved) {
            return "unresolved";
        }
    }

    Keys keys() {
        Optional<String> key = settings.findSecret("ssl.keystore.key");
        Optional<String> file = location(KEYS);
        if (key.isPresent() == file.isPresent()) {
            throw new IllegalArgumentException(
                    "set either ssl.keystore.location, or ssl.keystore.key with ssl.keystore.certificate.chain"
                            + (key.isEmpty() ? "; a reference to an empty file counts as not set" : ""));
        }
        if (key.isPresent()) {
            return load("ssl.keystore.key with ssl.keystore.certificate.chain", () -> pemKeys(key.get()));
        }
        return load("ssl.keystore.location " + file.orElseThrow(), () -> {
            byte[] bytes = read(file.orElseThrow());
            Optional<String> pem = pem(bytes);
            return pem.isPresent()
                    ? pemKeys(pem.get())
                    : keysOf(open(KEYS, bytes), keyPassword().orElse(""));
        });
    }

    boolean hasTrustStore() {
        return location(TRUST).isPresent() || settings.hasSecret("ssl.truststore.certificates");
    }

    /** Without a trust store the JVM's authorities are trusted, as in Kafka. */
    TrustManagerFactory trust() {
        Optional<String> inline = settings.findSecret("ssl.truststore.certificates");
        Optional<String> file = location(TRUST);
        if (inline.isPresent() && file.isPresent()) {
            throw new IllegalArgumentException(
                    "set only one of ssl.truststore.location and ssl.truststore.certificates");
        }
        return load(file.map(name -> "ssl.truststore.location " + name).orElse("ssl.truststore.certificates"), () -> {
            KeyStore store = null;
            if (inline.isPresent()) {
                store = trusting(Pem.certificates(inline.get()));
            } else if (file.isPresent()) {
                store = trustStore(read(file.get()));
            }
            return trustManagers(store);
        });
    }

    TrustManagerFactory trustNobody() {
        return load("an empty trust store", () -> trustManagers(emptyStore()));
    }

    private TrustManagerFactory trustManagers(@Nullable KeyStore store) throws GeneralSecurityException {
        TrustManagerFactory managers =
                TrustManagerFactory.getInstance(settings.getString("ssl.trustmanager.algorithm"));
        managers.init(store);
        return managers;
    }

    private KeyStore trustStore(byte[] bytes) throws GeneralSecurityException, IOException {
        Optional<String> pem = pem(bytes);
        if (pem.isPresent()) {
            return trusting(Pem.certificates(pem.get()));
        }
        try {
            return trusting(Pem.fromDer(bytes));
        } catch (CertificateException notDer) {
            KeyStore store = open(TRUST, bytes);
            if (store.size() == 0) {
                throw new KeyException(
                        "it has no trusted certificate; set ssl.truststore.password, or use a PEM file", notDer);
            }
            return store;
        }
    }

    private Keys pemKeys(String text) throws GeneralSecurityException, IOException {
        PrivateKey key = Pem.privateKey(text, keyPassword());
        List<X509Certificate> given = Pem.certificates(
                settings.findSecret("ssl.keystore.certificate.chain").orElse(text));
        KeyStore store = emptyStore();
        store.setKeyEntry(
                "key", key, new char[0], Certificates.chain(key, given).toArray(new X509Certificate[0]));
        return keysOf(store, "");
    }

    private Keys keysOf(KeyStore store, String password) throws GeneralSecurityException {
        List<X509Certificate> certificates = new ArrayList<>();
        for (String alias : Collections.list(store.aliases())) {
            if (store.isKeyEntry(alias)
                    && store.getKey(alias, password.toCharArray()) instanceof PrivateKey
                    && store.getCertificate(alias) instanceof X509Certificate certificate) {
                certificates.add(certificate);
            }
        }
        if (certificates.isEmpty()) {
            throw new KeyException(
                    "it has no private key with a certificate; check the file and ssl.keystore.password");
        }
        KeyManagerFactory managers = KeyManagerFactory.getInstance(settings.getString("ssl.keymanager.algorithm"));
        managers.init(store, password.toCharArray());
        return new Keys(managers, certificates, UsedCertificates.chainsIn(store));
    }

    /** The JDK's JKS and PKCS12 stores each read both formats. */
    private KeyStore open(String kind, byte[] bytes) throws GeneralSecurityException {
        String type = settings.getString(kind + ".type");
        String format = type.equalsIgnoreCase("PEM") ? "PKCS12" : type;
        Optional<String> password = settings.findSecret(kind + ".password");
        try {
            return password.isPresent() ? parse(format, bytes, password.get()) : parseWithoutPassword(format, bytes);
        } catch (IOException e) {
            throw new KeyException("it is not PEM, PKCS12 or JKS, or " + kind + ".password is wrong", e);
        }
    }

    /** A PKCS12 file that was exported without a password is encrypted with the empty one. */
    private static KeyStore parseWithoutPassword(String format, byte[] bytes)
            throws GeneralSecurityException, IOException {
        try {
            return parse(format, bytes, "");
        } catch (IOException hasAPassword) {
            return parse(format, bytes, null);
        }
    }

    private static KeyStore parse(String format, byte[] bytes, @Nullable String password)
            throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(format);
        store.load(new ByteArrayInputStream(bytes), password == null ? null : password.toCharArray());
        return store;
    }

    private Optional<String> keyPassword() {
        return settings.findSecret("ssl.key.password").or(() -> settings.findSecret("ssl.keystore.password"));
    }

    private Optional<String> location(String kind) {
        return settings.findString(kind + ".location").filter(name -> !name.isEmpty());
    }

    private static KeyStore trusting(List<X509Certificate> certificates) throws GeneralSecurityException, IOException {
        KeyStore store = emptyStore();
        for (X509Certificate certificate : certificates) {
            store.setCertificateEntry("ca-" + store.size(), certificate);
        }
        return store;
    }

    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        return store;
    }

    static byte[] read(String name) throws IOException {
        Path file = Path.of(name);
        if (!Files.isRegularFile(file) || !Files.isReadable(file) || Files.size(file) > MAX_FILE_BYTES) {
            throw new IOException("it is not a readable file of at most 16 MiB; check the path and its permissions");
        }
        byte[] bytes = Files.readAllBytes(file);
        if (bytes.length == 0) {
            throw new IOException("it is empty");
        }
        return bytes;
    }

    /** PEM is ASCII. Dropping all other bytes reads UTF-16 too, and files that were joined from several encodings. */
    static Optional<String> pem(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.ISO_8859_1).replaceAll("[^\\x01-\\x7f]", "");
        return text.contains("-----BEGIN ") ? Optional.of(text) : Optional.empty();
    }

    static <T> T load(String source, Loader<T> loader) {
        try {
            return loader.load();
        } catch (UnrecoverableKeyException e) {
            throw new IllegalArgumentException(
                    source + ": the private key cannot be decrypted; check ssl.key.password and ssl.keystore.password",
                    e);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalArgumentException(source + ": " + e.getMessage(), e);
        }
    }
}
