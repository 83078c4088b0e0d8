package io.ottla.keys;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.kerberos.KeyTab;

/** Says what is wrong with a keytab or with krb5.conf. The JDK takes an unusable one for an empty one. Every method blocks. */
public final class KerberosFiles {
    private static final String CONFIG_PROPERTY = "java.security.krb5.conf";
    private static final String UNREADABLE = "is not a readable file; check the path and its permissions";
    private static final int KEYTAB_MAGIC = 5;
    private static final int BIG_ENDIAN_VERSION = 2;

    private KerberosFiles() {}

    /** The file that a JAAS entry's {@code keyTab} names. */
    public static Path keytab(String option) {
        return Path.of(option.replaceFirst("(?i)^file:", ""));
    }

    /**
     * Why the keytab gives no key for the principal: the end of a sentence about the keytab.
     *
     * @param shownPrincipal stands for the principal in the text
     */
    public static Optional<String> keytabFault(Path file, KerberosPrincipal principal, String shownPrincipal) {
        if (!Files.isRegularFile(file)) {
            return Optional.of(UNREADABLE);
        }
        try (DataInputStream bytes = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            if (bytes.read() != KEYTAB_MAGIC) {
                return Optional.of("is not a Kerberos keytab; export one with kadmin or ktpass");
            }
            skipEntries(bytes);
        } catch (EOFException e) {
            return Optional.of("is cut short; copy it again");
        } catch (IOException e) {
            return Optional.of(UNREADABLE);
        }
        return KeyTab.getInstance(principal, file.toFile()).getKeys(principal).length == 0
                ? Optional.of("has no usable key for " + shownPrincipal
                        + "; list its principals and encryption types with klist -ke")
                : Optional.empty();
    }

    /** A sentence, if this JVM was told to read a krb5.conf that it cannot read. */
    public static Optional<String> configFault() {
        return Optional.ofNullable(System.getProperty(CONFIG_PROPERTY))
                .filter(name -> !Files.isRegularFile(Path.of(name)) || !Files.isReadable(Path.of(name)))
                .map(name -> "-D" + CONFIG_PROPERTY + "=" + name + " " + UNREADABLE);
    }

    /** The JDK takes what is left of a cut entry for a key. Each entry follows its length, which is negative for a hole. */
    private static void skipEntries(DataInputStream bytes) throws IOException {
        if (bytes.readByte() != BIG_ENDIAN_VERSION) {
            return;
        }
        while (bytes.available() > 0) {
            long length = Math.abs((long) bytes.readInt());
            if (length == 0) {
                return;
            }
            bytes.skipNBytes(length - 1);
            bytes.readByte();
        }
    }
}
