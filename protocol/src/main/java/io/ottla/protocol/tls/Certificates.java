package io.ottla.protocol.tls;

import io.ottla.actors.config.BrokerSettings;
import java.security.GeneralSecurityException;
import java.security.KeyException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Orders and compares certificates. */
public final class Certificates {
    private Certificates() {}

    /** The key's certificate followed by its issuers, whatever order they were given in. Valid certificates are preferred. */
    public static List<X509Certificate> chain(PrivateKey key, List<X509Certificate> given) throws KeyException {
        List<X509Certificate> left = new ArrayList<>(new LinkedHashSet<>(given));
        left.sort(
                Comparator.comparing((X509Certificate one) -> validityFault(one).isPresent()));
        byte[] signed = signSample(key);
        List<X509Certificate> own =
                left.stream().filter(one -> matches(key, signed, one)).toList();
        if (own.isEmpty()) {
            throw new KeyException("no certificate matches the private key; use the key that it was issued for");
        }
        left.removeAll(own);
        List<X509Certificate> chain = new ArrayList<>();
        Optional<X509Certificate> next = Optional.of(own.get(0));
        while (next.isPresent()) {
            X509Certificate last = next.get();
            left.remove(last);
            chain.add(last);
            next = issuer(last, left);
        }
        return chain;
    }

    /** A renewed authority keeps its name, so the signature decides. The name suffices if the JDK can verify none. */
    private static Optional<X509Certificate> issuer(X509Certificate issued, List<X509Certificate> candidates) {
        List<X509Certificate> named = candidates.stream()
                .filter(one -> one.getSubjectX500Principal().equals(issued.getIssuerX500Principal()))
                .toList();
        return named.stream()
                .filter(one -> hasSigned(one, issued))
                .findFirst()
                .or(() -> named.stream().findFirst().filter(one -> !hasSigned(issued, issued)));
    }

    private static boolean hasSigned(X509Certificate issuer, X509Certificate issued) {
        try {
            issued.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException otherKey) {
            return false;
        }
    }

    private static byte[] signSample(PrivateKey key) throws KeyException {
        try {
            Signature signature = signature(key);
            signature.initSign(key);
            signature.update((byte) 1);
            return signature.sign();
        } catch (GeneralSecurityException e) {
            throw new KeyException("this JVM cannot sign with the private key; " + Pem.SUPPORTED_KEYS, e);
        }
    }

    private static boolean matches(PrivateKey key, byte[] signed, X509Certificate certificate) {
        try {
            Signature signature = signature(key);
            signature.initVerify(certificate.getPublicKey());
            signature.update((byte) 1);
            return signature.verify(signed);
        } catch (GeneralSecurityException otherKindOfKey) {
            return false;
        }
    }

    private static Signature signature(PrivateKey key) throws GeneralSecurityException {
        return Signature.getInstance(
                switch (key.getAlgorithm()) {
                    case "EC" -> "SHA256withECDSA";
                    case "RSA", "DSA" -> "SHA256with" + key.getAlgorithm();
                    default -> key.getAlgorithm();
                });
    }

    /** Why the certificate is not valid now; empty if it is. */
    static Optional<String> validityFault(X509Certificate certificate) {
        try {
            certificate.checkValidity();
            return Optional.empty();
        } catch (CertificateException e) {
            return Optional.of("the certificate " + certificate.getSubjectX500Principal() + " is valid only from "
                    + certificate.getNotBefore().toInstant() + " to "
                    + certificate.getNotAfter().toInstant() + "; renew it");
        }
    }

    /** Why a running listener must not replace its certificates with these; empty if it may. */
    static Optional<String> replacementFault(
            List<X509Certificate> old, List<X509Certificate> next, BrokerSettings settings) {
        if (!settings.getBoolean("ssl.allow.dn.changes") && !subjects(next).equals(subjects(old))) {
            return Optional.of("the certificate's subject changes from " + subjects(old) + " to " + subjects(next)
                    + "; keep it, or restart with ssl.allow.dn.changes=true");
        }
        if (!settings.getBoolean("ssl.allow.san.changes")
                && !alternativeNames(next).containsAll(alternativeNames(old))) {
            return Optional.of("the new certificate lacks some of the names " + alternativeNames(old)
                    + "; keep them, or restart with ssl.allow.san.changes=true");
        }
        return next.stream()
                .filter(one -> !old.contains(one))
                .flatMap(one -> validityFault(one).stream())
                .findFirst();
    }

    private static Set<String> subjects(List<X509Certificate> certificates) {
        return certificates.stream()
                .map(one -> one.getSubjectX500Principal().getName())
                .collect(Collectors.toSet());
    }

    private static Set<String> alternativeNames(List<X509Certificate> certificates) {
        Set<String> names = new TreeSet<>();
        for (X509Certificate certificate : certificates) {
            try {
                Collection<List<?>> entries = certificate.getSubjectAlternativeNames();
                if (entries != null) {
                    entries.stream()
                            .map(entry -> (Object) entry.get(1))
                            .filter(String.class::isInstance)
                            .forEach(name -> names.add((String) name));
                }
            } catch (CertificateParsingException e) {
                throw new IllegalArgumentException("a certificate has malformed alternative names; issue it again", e);
            }
        }
        return names;
    }
}
