package io.ottla.web.metrics;

import io.ottla.keys.UsedCertificates;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import java.security.cert.X509Certificate;
import java.util.LinkedHashMap;
import java.util.Map;

/** The metric of certificates. */
public final class CertificateFamilies {
    private CertificateFamilies() {}

    /** One series for each certificate, by what uses it. */
    public static GaugeSnapshot expiry(Map<String, UsedCertificates> byUse) {
        Map<Labels, X509Certificate> series = new LinkedHashMap<>();
        byUse.forEach((use, used) -> {
            used.presented().forEach(certificate -> series.put(labels(use, "presented", certificate), certificate));
            used.trusted().forEach(certificate -> series.put(labels(use, "trusted", certificate), certificate));
        });
        GaugeSnapshot.Builder gauge = GaugeSnapshot.builder()
                .name("ottla_certificate_expiry_timestamp_seconds")
                .help("When a certificate that the node presents or trusts expires");
        series.forEach((labels, certificate) -> gauge.dataPoint(GaugeSnapshot.GaugeDataPointSnapshot.builder()
                .labels(labels)
                .value((double) certificate.getNotAfter().toInstant().getEpochSecond())
                .build()));
        return gauge.build();
    }

    private static Labels labels(String use, String role, X509Certificate certificate) {
        String subject = certificate.getSubjectX500Principal().getName();
        String serial = certificate.getSerialNumber().toString(16);
        return Labels.of("use", use, "role", role, "subject", subject, "serial", serial);
    }
}
