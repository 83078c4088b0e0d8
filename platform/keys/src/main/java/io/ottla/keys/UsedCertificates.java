package io.ottla.keys;

import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The certificates that one TLS endpoint depends on.
 *
 * @param presented its own, with their chains
 * @param trusted the authorities of a trust store that its settings name
 */
public record UsedCertificates(List<X509Certificate> presented, List<X509Certificate> trusted) {
    /** Of an endpoint that borrows another one's TLS. */
    public static final UsedCertificates NONE = new UsedCertificates(List.of(), List.of());

    /** Those in two loaded stores. */
    public static UsedCertificates of(@Nullable KeyStore keys, @Nullable KeyStore trust) {
        try {
            return new UsedCertificates(
                    keys == null ? List.of() : chainsIn(keys), trust == null ? List.of() : authoritiesIn(trust));
        } catch (KeyStoreException e) {
            throw new IllegalStateException("a key store is not loaded", e);
        }
    }

    /** The certificates in the chains of a store's keys. */
    public static List<X509Certificate> chainsIn(KeyStore store) throws KeyStoreException {
        List<Certificate> found = new ArrayList<>();
        for (String alias : Collections.list(store.aliases())) {
            Collections.addAll(found, Objects.requireNonNullElse(store.getCertificateChain(alias), new Certificate[0]));
        }
        return x509(found);
    }

    private static List<X509Certificate> authoritiesIn(KeyStore store) throws KeyStoreException {
        List<Certificate> found = new ArrayList<>();
        for (String alias : Collections.list(store.aliases())) {
            found.add(store.getCertificate(alias));
        }
        return x509(found);
    }

    private static List<X509Certificate> x509(List<Certificate> certificates) {
        return certificates.stream()
                .filter(X509Certificate.class::isInstance)
                .map(X509Certificate.class::cast)
                .distinct()
                .toList();
    }
}
