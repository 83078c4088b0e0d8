package io.ottla.protocol.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Converts PEM files for Kafka's TLS engine factory, which reads only UTF-8, PKCS#8 keys and ordered chains. */
public final class KafkaPem {
    private KafkaPem() {}

    /**
     * The {@code ssl.*} settings with the content of PEM files in place of their paths. Other stores stay. Blocks.
     *
     * @throws IllegalArgumentException with the file, the cause and the way out
     */
    public static Map<String, String> inline(Map<String, String> settings) {
        return inline(inline(settings, TlsFiles.KEYS), TlsFiles.TRUST);
    }

    private static Map<String, String> inline(Map<String, String> settings, String store) {
        String file = settings.getOrDefault(store + ".location", "");
        return file.isEmpty() ? settings : TlsFiles.load(file, () -> withContent(settings, store, file));
    }

    private static Map<String, String> withContent(Map<String, String> settings, String store, String file)
            throws GeneralSecurityException, IOException {
        Optional<String> pem = TlsFiles.pem(TlsFiles.read(file));
        if (pem.isEmpty()) {
            return settings;
        }
        Map<String, String> inlined = new HashMap<>(settings);
        inlined.put(store + ".type", "PEM");
        inlined.remove(store + ".location");
        Optional<String> storePassword = Optional.ofNullable(inlined.remove(store + ".password"));
        List<X509Certificate> certificates = Pem.certificates(pem.get());
        if (store.equals(TlsFiles.TRUST)) {
            inlined.put(store + ".certificates", text(certificates));
        } else {
            PrivateKey key = Pem.privateKey(
                    pem.get(),
                    Optional.ofNullable(inlined.remove("ssl.key.password")).or(() -> storePassword));
            inlined.put(store + ".key", Pem.block("PRIVATE KEY", key.getEncoded()));
            inlined.put(store + ".certificate.chain", text(Certificates.chain(key, certificates)));
        }
        return inlined;
    }

    private static String text(List<X509Certificate> certificates) throws GeneralSecurityException {
        StringBuilder text = new StringBuilder();
        for (X509Certificate certificate : certificates) {
            text.append(Pem.block("CERTIFICATE", certificate.getEncoded()));
        }
        return text.toString();
    }
}
