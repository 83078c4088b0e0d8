package io.ottla.server.certificates;

import io.ottla.protocol.outbound.connection.ClusterTls;
import io.ottla.protocol.tls.Pem;
import io.ottla.text.TextFiles;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/**
 * A CA in a folder, which issues P-256 certificates for TLS servers and clients. Its public methods throw {@link
 * IllegalArgumentException} with one line for the operator.
 */
public final class CertificateAuthority {
    private static final String KEY_FILE = "ca-key.pem";
    private static final Duration CA_LIFETIME = Duration.ofDays(20 * 365);
    private static final Duration LIFETIME = Duration.ofDays(10 * 365);
    private static final Duration CLOCK_SKEW = Duration.ofDays(1);
    private static final Pattern HOST_NAME = Pattern.compile("(\\*\\.)?\\w[\\w.-]{0,252}");
    private static final SecureRandom RANDOM = new SecureRandom();

    private final Path folder;
    private final PrivateKey key;
    private final String trusted;
    private final X509Certificate certificate;

    private CertificateAuthority(Path folder) throws IOException, GeneralSecurityException {
        this.folder = folder;
        this.key = Pem.privateKey(TextFiles.read(folder.resolve(KEY_FILE)), Optional.empty());
        this.trusted = TextFiles.read(folder.resolve(ClusterTls.CA_FILE));
        this.certificate = Pem.certificates(trusted).get(0);
    }

    /** Opens the CA in a folder. */
    public static CertificateAuthority open(Path folder) {
        try {
            return new CertificateAuthority(folder);
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException(
                    "cannot read the CA in " + folder + " (" + e + "): name the folder with ca.pem and " + KEY_FILE, e);
        }
    }

    /** Opens the CA in a folder, or creates one if the folder holds neither of its files. */
    public static CertificateAuthority openOrCreate(Path folder) {
        if (!Files.exists(folder.resolve(KEY_FILE)) && !Files.exists(folder.resolve(ClusterTls.CA_FILE))) {
            try {
                create(folder);
            } catch (IOException | GeneralSecurityException e) {
                throw unwritable(folder, e);
            }
        }
        return open(folder);
    }

    private static void create(Path folder) throws IOException, GeneralSecurityException {
        KeyPair pair = PemFiles.newKeyPair();
        X500Name name = commonName("Ottla CA " + UUID.randomUUID());
        X509v3CertificateBuilder draft = draft(name, name, pair.getPublic(), CA_LIFETIME)
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
        String signed = sign(draft, pair.getPrivate());
        PemFiles.write(folder, KEY_FILE, PemFiles.text(pair.getPrivate()));
        PemFiles.write(folder, ClusterTls.CA_FILE, signed);
    }

    /** Refuses anything but host names and IP addresses. The first label of a name may be a wildcard. */
    public static void checkHosts(List<String> hosts) {
        for (String host : hosts) {
            if (!IPAddress.isValid(host) && !HOST_NAME.matcher(host).matches()) {
                throw new IllegalArgumentException(
                        "'" + host + "' is not a host: give a name or IP address without a port");
            }
        }
    }

    /** The CA's certificate, usable as a PEM trust store. */
    public Path certificateFile() {
        return folder.resolve(ClusterTls.CA_FILE);
    }

    /**
     * Writes a new key with its certificate, and the CA's certificate, to a folder.
     *
     * @param name the common name
     * @param hosts the host names and IP addresses that the certificate is valid for
     * @return the file with key and certificate, usable as a PEM key store
     */
    public Path issue(Path target, String name, List<String> hosts) {
        checkHosts(hosts);
        try {
            KeyPair pair = PemFiles.newKeyPair();
            return PemFiles.writeNode(target, pair.getPrivate(), certify(pair.getPublic(), name, hosts), trusted);
        } catch (IOException | GeneralSecurityException e) {
            throw unwritable(target, e);
        }
    }

    /** The CA certificates that nodes must trust, as PEM. */
    String trusted() {
        return trusted;
    }

    /** A certificate for a public key, as PEM. */
    String certify(PublicKey subject, String name, List<String> hosts) throws IOException, GeneralSecurityException {
        X500Name issuer =
                X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
        KeyPurposeId[] purposes = {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
        X509v3CertificateBuilder draft = draft(issuer, commonName(name), subject, LIFETIME)
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes))
                .addExtension(
                        Extension.authorityKeyIdentifier,
                        false,
                        new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(certificate.getPublicKey()));
        if (!hosts.isEmpty()) {
            GeneralName[] names = hosts.stream()
                    .map(host -> new GeneralName(
                            IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host))
                    .toArray(GeneralName[]::new);
            draft.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
        }
        return sign(draft, key);
    }

    private static X509v3CertificateBuilder draft(X500Name issuer, X500Name subject, PublicKey key, Duration lifetime)
            throws IOException, GeneralSecurityException {
        Instant now = Instant.now();
        return new JcaX509v3CertificateBuilder(
                        issuer,
                        new BigInteger(127, RANDOM),
                        Date.from(now.minus(CLOCK_SKEW)),
                        Date.from(now.plus(lifetime)),
                        subject,
                        key)
                .addExtension(
                        Extension.subjectKeyIdentifier,
                        false,
                        new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key));
    }

    private static String sign(X509v3CertificateBuilder draft, PrivateKey signer) throws GeneralSecurityException {
        try {
            return PemFiles.text(new JcaX509CertificateConverter()
                    .getCertificate(draft.build(new JcaContentSignerBuilder("SHA256withECDSA").build(signer))));
        } catch (OperatorCreationException e) {
            throw new IllegalArgumentException("cannot sign with " + KEY_FILE + ": it must hold an EC key", e);
        }
    }

    private static X500Name commonName(String name) {
        return new X500NameBuilder().addRDN(BCStyle.CN, name).build();
    }

    private static IllegalArgumentException unwritable(Path folder, Exception cause) {
        return new IllegalArgumentException(
                "cannot write certificates to " + folder + " (" + cause + "): choose a writable folder", cause);
    }
}
