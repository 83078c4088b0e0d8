package io.ottla.server.certificates;

import io.ottla.server.options.SecureDefaults;
import io.ottla.text.TextFiles;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file that the nodes of a secured cluster share. It has the key and the certificate of their CA as PEM, and a line with the
 * administrator's first password. Its methods throw {@link IllegalArgumentException} with one line for the operator.
 */
public final class ClusterKey {
    private static final String PASSWORD = "Password of " + SecureDefaults.ADMINISTRATOR + ": ";
    private static final Pattern PASSWORD_LINE = Pattern.compile(PASSWORD + "(\\S+)");

    private final CertificateAuthority authority;
    private final Optional<String> password;

    private ClusterKey(CertificateAuthority authority, Optional<String> password) {
        this.authority = authority;
        this.password = password;
    }

    /** Reads the file, or creates it with this password if there is none. Only its owner can read a new one. */
    public static ClusterKey readOrCreate(Path file, String password) {
        if (!Files.exists(file)) {
            try {
                KeyPair pair = PemFiles.newKeyPair();
                PemFiles.write(
                        file.toAbsolutePath().resolveSibling(""),
                        String.valueOf(file.getFileName()),
                        "The key of an Ottla cluster. Whoever has it may do everything there.\n" + PASSWORD + password
                                + "\n" + PemFiles.text(pair.getPrivate()) + CertificateAuthority.selfSigned(pair));
            } catch (IOException | GeneralSecurityException e) {
                throw new IllegalArgumentException(
                        "cannot write " + file + " (" + e + "): choose a writable folder", e);
            }
        }
        return read(file);
    }

    public static ClusterKey read(Path file) {
        try {
            String text = TextFiles.read(file);
            CertificateAuthority authority = new CertificateAuthority(text, text, file);
            authority.checkUsable();
            Matcher line = PASSWORD_LINE.matcher(text);
            return new ClusterKey(authority, line.find() ? Optional.of(line.group(1)) : Optional.empty());
        } catch (NoSuchFileException e) {
            throw unusable(file, "it does not exist", e);
        } catch (AccessDeniedException e) {
            throw new IllegalArgumentException("the cluster key " + file + " is not readable by this user", e);
        } catch (IOException | GeneralSecurityException e) {
            throw unusable(file, String.valueOf(e.getMessage()), e);
        }
    }

    private static IllegalArgumentException unusable(Path file, String why, Exception cause) {
        return new IllegalArgumentException(
                "the cluster key " + file + " is unusable (" + why + "): copy the file that 'ottla cluster key' has"
                        + " created for this cluster",
                cause);
    }

    public CertificateAuthority authority() {
        return authority;
    }

    /** The administrator's password, which a cluster applies once. A file from another source has none. */
    public Optional<String> password() {
        return password;
    }
}
