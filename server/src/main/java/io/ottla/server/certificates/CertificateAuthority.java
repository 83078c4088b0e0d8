package io.ottla.server.certificates;

import io.ottla.protocol.outbound.connection.ClusterTls;
import io.ottla.protocol.tls.Pem;
import io.ottla.text.TextFiles;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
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
 * A CA, which issues P-256 certificates for TLS servers and clients. Its public methods throw {@link
 * IllegalArgumentException} with one line for the operator.
 */
public final class CertificateAuthority {
    private static final String KEY_FILE = "ca-key.pem";
    private static final Duration CA_LIFETIME = Duration.ofDays(20 * 365);
    private static final Duration LIFETIME = Duration.ofDays(10 * 365);
    private static final Duration CLOCK_SKEW = Duration.ofDays(1);
    private static final Pattern HOST_NAME = Pattern.compile("(\\*\\.)?\\w[\\w.-]{0,252}");
    private static final SecureRandom RANDOM = new SecureRandom();

    private final Path certificateFile;
    private final PrivateKey key;
    private final String trusted;
    private final List<X509Certificate> all;
    private final X509Certificate certificate;

    /** The first certificate is the CA's own. Nodes also trust the others. */
    CertificateAuthority(String key, String certificates, Path certificateFile) throws GeneralSecurityException {
        this.certificateFile = certificateFile;
        this.key = Pem.privateKey(key, Optional.empty());
        this.all = Pem.certificates(certificates);
        this.certificate = all.get(0);
        StringBuilder text = new StringBuilder();
        for (X509Certificate one : all) {
            text.append(PemFiles.text(one));
        }
        this.trusted = text.toString();
    }

    /** Opens the CA in a folder. */
    public static CertificateAuthority open(Path folder) {
        try {
            Path certificates = folder.resolve(ClusterTls.CA_FILE);
            return new CertificateAuthority(
                    TextFiles.read(folder.resolve(KEY_FILE)), TextFiles.read(certificates), certificates);
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException(
                    "cannot read the CA in " + folder + " (" + e + "): name the folder with ca.pem and " + KEY_FILE, e);
        }
    }

    /** Opens the CA in a folder, or creates one if the folder holds neither of its files. */
    public static CertificateAuthority openOrCreate(Path folder) {
        if (!Files.exists(folder.resolve(KEY_FILE)) && !Files.exists(folder.resolve(ClusterTls.CA_FILE))) {
            try {
                KeyPair pair = PemFiles.newKeyPair();
                PemFiles.write(folder, KEY_FILE, PemFiles.text(pair.getPrivate()));
                PemFiles.write(folder, ClusterTls.CA_FILE, selfSigned(pair));
            } catch (IOException | GeneralSecurityException e) {
                throw unwritable(folder, e);
            }
        }
        return open(folder);
    }

    /** The certificate of a new CA, as PEM. */
    static String selfSigned(KeyPair pair) throws IOException, GeneralSecurityException {
        X500Name name = commonName("Ottla CA " + UUID.randomUUID());
        X509v3CertificateBuilder draft = draft(name, name, pair.getPublic(), CA_LIFETIME, Instant.now())
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
        return sign(draft, pair.getPrivate());
    }

    /** Fails unless nodes would accept the certificates that it issues now. */
    void checkUsable() throws IOException, GeneralSecurityException {
        if (certificate.getBasicConstraints() < 0) {
            throw new CertificateException("its first certificate is not that of a CA");
        }
        certificate.checkValidity();
        String issued = certify(certificate.getPublicKey(), "check", List.of(), LIFETIME, Instant.now());
        try {
            Pem.certificates(issued).get(0).verify(certificate.getPublicKey());
        } catch (GeneralSecurityException mismatch) {
            throw new CertificateException("its key does not belong to its first certificate", mismatch);
        }
    }

    /** Whether the nodes of this CA accept the certificates of another. */
    boolean trusts(CertificateAuthority other) {
        return all.contains(other.certificate);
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

    /** The file that has the CA's certificate. */
    public Path certificateFile() {
        return certificateFile;
    }

    /**
     * Writes a new key with its certificate, and the CA's certificate, to a folder.
     *
     * @param name the common name
     * @param hosts the host names and IP addresses that the certificate is valid for
     * @return the file with key and certificate, usable as a PEM key store
     */
    public Path issue(Path target, String name, List<String> hosts) {
        return issue(target, name, hosts, LIFETIME, Instant.now());
    }

    Path issue(Path target, String name, List<String> hosts, Duration lifetime, Instant now) {
        checkHosts(hosts);
        try {
            KeyPair pair = PemFiles.newKeyPair();
            return PemFiles.writeNode(
                    target, pair.getPrivate(), certify(pair.getPublic(), name, hosts, lifetime, now), trusted);
        } catch (IOException | GeneralSecurityException e) {
            throw unwritable(target, e);
        }
    }

    /** The CA certificates that nodes and clients must trust, as PEM. */
    public String trusted() {
        return trusted;
    }

    /** A certificate for a public key, as PEM. */
    private String certify(PublicKey subject, String name, List<String> hosts, Duration lifetime, Instant now)
            throws IOException, GeneralSecurityException {
        X500Name issuer =
                X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
        KeyPurposeId[] purposes = {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
        X509v3CertificateBuilder draft = draft(issuer, commonName(name), subject, lifetime, now)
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

    private static X509v3CertificateBuilder draft(
            X500Name issuer, X500Name subject, PublicKey key, Duration lifetime, Instant now)
            throws IOException, GeneralSecurityException {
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
            throw new KeyException("the CA's key must be an EC key", e);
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
