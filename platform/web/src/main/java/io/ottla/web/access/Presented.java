package io.ottla.web.access;

import akka.http.javadsl.model.AttributeKeys;
import akka.http.javadsl.model.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;

/** Reads the credentials that a request presents. */
final class Presented {
    private Presented() {}

    /** Basic credentials. */
    record Password(String user, String secret) {
        @Override
        public String toString() {
            return user;
        }
    }

    static Optional<Password> password(HttpRequest request) {
        try {
            return authorization(request, "basic ")
                    .map(encoded ->
                            new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8).split(":", 2))
                    .filter(fields -> fields.length == 2 && !fields[0].isEmpty())
                    .map(fields -> new Password(fields[0], fields[1]));
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }

    static Optional<String> token(HttpRequest request) {
        return authorization(request, "bearer ");
    }

    static Optional<X509Certificate> certificate(HttpRequest request) {
        // A plain connection has a session without a protocol, which would cost each request an exception.
        return request.getAttribute(AttributeKeys.sslSession)
                .filter(info -> !info.getSession().getProtocol().equals("NONE"))
                .flatMap(info -> {
                    try {
                        return Optional.of((X509Certificate) info.getSession().getPeerCertificates()[0]);
                    } catch (SSLPeerUnverifiedException noCertificate) {
                        return Optional.empty();
                    }
                });
    }

    /** Whether its certificate is outside its dates. A resumed session or an open connection outlasts the handshake's check. */
    static boolean hasExpiredCertificate(HttpRequest request) {
        try {
            Optional<X509Certificate> certificate = certificate(request);
            if (certificate.isPresent()) {
                certificate.get().checkValidity();
            }
            return false;
        } catch (CertificateException notValidNow) {
            return true;
        }
    }

    private static Optional<String> authorization(HttpRequest request, String scheme) {
        return request.getHeader("Authorization")
                .map(header -> header.value().strip())
                .filter(value -> value.regionMatches(true, 0, scheme, 0, scheme.length()))
                .map(value -> value.substring(scheme.length()).strip());
    }
}
