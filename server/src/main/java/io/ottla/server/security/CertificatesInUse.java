package io.ottla.server.security;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.Listener;
import io.ottla.keys.UsedCertificates;
import io.ottla.protocol.net.PortSecurity;
import io.ottla.protocol.outbound.connection.ClusterTls;
import io.ottla.web.access.Tls;
import io.ottla.web.metrics.CertificateFamilies;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The certificates that a node presents or trusts at this moment, as a metric and as warnings.
 *
 * @param byUse by what uses them: {@code cluster}, {@code http}, {@code listener NAME} or {@code link NAME}
 * @param isOutdated whether one of these could not apply a changed file or setting
 */
public record CertificatesInUse(Supplier<Map<String, UsedCertificates>> byUse, BooleanSupplier isOutdated)
        implements MultiCollector {
    public static CertificatesInUse of(
            BrokerSettings settings,
            PortSecurity listeners,
            Optional<ClusterTls> cluster,
            Optional<Tls> http,
            LinkCertificates links) {
        Supplier<Map<String, UsedCertificates>> byUse = () -> {
            Map<String, UsedCertificates> all = new LinkedHashMap<>();
            cluster.ifPresent(tls -> all.put("cluster", tls.certificates()));
            for (Listener listener : settings.listeners()) {
                listeners
                        .tls(listener.name())
                        .ifPresent(tls -> all.put("listener " + listener.name(), tls.certificates()));
            }
            http.ifPresent(tls -> all.put("http", tls.certificates().get()));
            links.current().forEach((link, used) -> all.put("link " + link, used));
            return all;
        };
        return new CertificatesInUse(
                byUse,
                () -> listeners.isOutdated()
                        || cluster.filter(ClusterTls::isOutdated).isPresent()
                        || http.filter(tls -> tls.isOutdated().getAsBoolean()).isPresent());
    }

    /**
     * One line for each presented certificate that expires within the notice, and for each trust store whose last authority
     * does. An old CA beside its successor is no reason to warn.
     */
    List<String> expiring(Instant now, Duration notice) {
        List<String> lines = new ArrayList<>();
        byUse.get().forEach((use, used) -> {
            List<X509Certificate> needed = new ArrayList<>(used.presented());
            used.trusted().stream()
                    .max(Comparator.comparing(CertificatesInUse::expiry))
                    .ifPresent(needed::add);
            needed.stream()
                    .distinct()
                    .filter(certificate -> expiry(certificate).isBefore(now.plus(notice)))
                    .forEach(certificate -> lines.add("the certificate '" + subject(certificate) + "' (" + use + ") "
                            + (expiry(certificate).isBefore(now) ? "expired at " : "is valid only until ")
                            + expiry(certificate) + ": replace its file; the node needs no restart"));
        });
        return lines;
    }

    /** Whether each of these listeners presents an expired certificate, so that no new client can connect. */
    boolean lockOut(List<Listener> listeners, Instant now) {
        Map<String, UsedCertificates> all = byUse.get();
        return !listeners.isEmpty()
                && listeners.stream()
                        .allMatch(listener -> Optional.ofNullable(all.get("listener " + listener.name()))
                                .flatMap(used -> used.presented().stream().findFirst())
                                .filter(certificate -> expiry(certificate).isBefore(now))
                                .isPresent());
    }

    @Override
    public MetricSnapshots collect() {
        return MetricSnapshots.of(CertificateFamilies.expiry(byUse.get()));
    }

    private static String subject(X509Certificate certificate) {
        return certificate.getSubjectX500Principal().getName();
    }

    private static Instant expiry(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }
}
