package io.ottla.server.certificates;

import io.ottla.protocol.outbound.connection.ClusterTls;
import io.ottla.protocol.tls.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;

/** Generates keys, and writes keys and certificates as PEM files that only their owner can read. */
public final class PemFiles {
    private PemFiles() {}

    static KeyPair newKeyPair() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    static String text(PrivateKey key) {
        return Pem.block("PRIVATE KEY", key.getEncoded());
    }

    static String text(X509Certificate certificate) throws GeneralSecurityException {
        return Pem.block("CERTIFICATE", certificate.getEncoded());
    }

    /** Writes a node's folder and returns its key file. That file comes last, so it marks a complete folder. */
    static Path writeNode(Path folder, PrivateKey key, String certificate, String authorities) throws IOException {
        Path file = folder.resolve(ClusterTls.NODE_FILE);
        write(folder, ClusterTls.CA_FILE, authorities);
        write(folder, ClusterTls.NODE_FILE, text(key) + certificate);
        return file;
    }

    /** Replaces a file atomically. It keeps the mode 600 of the temporary file. */
    public static void write(Path folder, String name, String text) throws IOException {
        Path temporary = Files.createTempFile(Files.createDirectories(folder), name, ".tmp");
        try {
            Files.writeString(temporary, text, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            Files.move(temporary, folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }
}
