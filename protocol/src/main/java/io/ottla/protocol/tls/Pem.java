package io.ottla.protocol.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyException;
import java.security.KeyFactory;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads and writes PEM text. Line breaks and text between the blocks do not matter, which rules out Bouncy Castle's reader:
 * environment variables often lose them. Certificates and plain PKCS#8 keys need only the JDK, so a node with those loads
 * none of that library; {@link OpenSslKeys} uses it for other keys. Messages never quote the input.
 */
public final class Pem {
    static final String SUPPORTED_KEYS = "use RSA without PSS, EdDSA, or EC with the named curve P-256, P-384 or P-521";

    private static final Pattern CERTIFICATE = Pattern.compile(
            "-----BEGIN (?:(?:X509 |TRUSTED )?CERTIFICATE|PKCS7)-----(.*?)(-----END|\\z)", Pattern.DOTALL);
    private static final Pattern KEY =
            Pattern.compile("-----BEGIN (RSA |EC |ENCRYPTED |)PRIVATE KEY-----(.*?)-----END", Pattern.DOTALL);
    private static final Pattern ENCRYPTION_HEADER = Pattern.compile("DEK-Info:([\\w-]+),");

    private Pem() {}

    /** The certificates in the text, in order; at least one. */
    public static List<X509Certificate> certificates(String text) throws GeneralSecurityException {
        List<X509Certificate> found = new ArrayList<>();
        Matcher block = CERTIFICATE.matcher(text);
        while (block.find()) {
            try {
                found.addAll(fromDer(Base64.getDecoder().decode(withoutSpace(block.group(1)))));
            } catch (CertificateException | IllegalArgumentException e) {
                throw new CertificateException("certificate " + (found.size() + 1) + " is damaged; copy it again", e);
            }
        }
        if (found.isEmpty()) {
            throw new CertificateException("it has no BEGIN CERTIFICATE block; add the certificate");
        }
        return found;
    }

    /** One certificate, or all of a PKCS#7 bundle. Windows labels such a bundle CERTIFICATE too. */
    static List<X509Certificate> fromDer(byte[] der) throws CertificateException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        try {
            // This ignores the trust settings that follow a TRUSTED CERTIFICATE.
            return List.of((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(der)));
        } catch (CertificateException notSingle) {
            List<X509Certificate> bundle = factory.generateCertificates(new ByteArrayInputStream(der)).stream()
                    .map(X509Certificate.class::cast)
                    .toList();
            if (bundle.isEmpty()) {
                throw notSingle;
            }
            return bundle;
        }
    }

    /** The first private key in the text: PKCS#8, PKCS#1 or SEC 1, encrypted or not. */
    public static PrivateKey privateKey(String text, Optional<String> password) throws GeneralSecurityException {
        Matcher block = KEY.matcher(text);
        if (!block.find()) {
            throw new KeyException(
                    text.contains("BEGIN OPENSSH PRIVATE") || text.contains("BEGIN DSA PRIVATE")
                            ? "the private key's format is not supported; convert it to PKCS#8"
                            : "it has no complete BEGIN PRIVATE KEY block; add the key");
        }
        String kind = block.group(1).strip();
        String body = withoutSpace(block.group(2));
        boolean encrypted =
                kind.equals("ENCRYPTED") || ENCRYPTION_HEADER.matcher(body).find();
        if (encrypted && password.isEmpty()) {
            throw new KeyException("the private key is encrypted; set ssl.key.password");
        }
        try {
            return parse(toPkcs8(kind, decode(body, password.orElse("")), password.orElse("")));
        } catch (NoSuchAlgorithmException e) {
            throw new KeyException(
                    "the key's encryption is not supported; convert it with openssl pkcs8 -topk8 -v2 aes256", e);
        } catch (GeneralSecurityException | IOException | RuntimeException e) {
            throw new KeyException(
                    encrypted
                            ? "the private key cannot be decrypted; check ssl.key.password"
                            : "the private key is damaged or not supported; copy it again, or " + SUPPORTED_KEYS,
                    e);
        }
    }

    /** A PEM block with a label such as {@code CERTIFICATE}. */
    public static String block(String label, byte[] der) {
        String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
        return "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----\n";
    }

    /** Environment variables often carry a line break as a backslash and a letter, or keep the backslash before it. */
    private static String withoutSpace(String body) {
        return body.replaceAll("\\\\[nr]|[\\\\\\s\\h]", "");
    }

    private static byte[] decode(String body, String password) throws GeneralSecurityException, IOException {
        Matcher header = ENCRYPTION_HEADER.matcher(body);
        if (!header.find()) {
            return Base64.getDecoder().decode(body);
        }
        String cipher = header.group(1);
        int ivEnd = header.end() + (cipher.startsWith("DES") ? 16 : 32);
        byte[] iv = HexFormat.of().parseHex(body.substring(header.end(), ivEnd));
        return OpenSslKeys.decrypt(cipher, iv, Base64.getDecoder().decode(body.substring(ivEnd)), password);
    }

    private static byte[] toPkcs8(String kind, byte[] key, String password)
            throws GeneralSecurityException, IOException {
        return switch (kind) {
            case "ENCRYPTED" -> OpenSslKeys.fromEncrypted(key, password);
            case "RSA" -> OpenSslKeys.fromRsa(key);
            case "EC" -> OpenSslKeys.fromEc(key);
            default -> key;
        };
    }

    private static PrivateKey parse(byte[] pkcs8) throws GeneralSecurityException {
        KeyException failure = new KeyException("the key is not RSA, EC, EdDSA or DSA");
        for (String algorithm : List.of("RSA", "EC", "EdDSA", "DSA")) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
            } catch (InvalidKeySpecException otherAlgorithm) {
                failure.addSuppressed(otherAlgorithm);
            }
        }
        throw failure;
    }
}
