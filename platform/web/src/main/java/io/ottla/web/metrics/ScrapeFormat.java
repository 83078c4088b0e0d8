package io.ottla.web.metrics;

import akka.http.javadsl.model.ContentType;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpRequest;
import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.OpenMetricsTextFormatWriter;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/** The two text formats that a scraper can ask for. */
public enum ScrapeFormat {
    /** Prometheus' own, version 0.0.4: what browsers, curl and old scrapers get. */
    PROMETHEUS(PrometheusTextFormatWriter.create()),
    /** OpenMetrics 1.0: what Prometheus asks for. */
    OPEN_METRICS(OpenMetricsTextFormatWriter.create());

    private static final String OPEN_METRICS_TYPE = "application/openmetrics-text";
    private static final int TYPICAL_BYTES = 64 << 10;

    @SuppressWarnings("ImmutableEnumChecker") // The writers have no state that changes.
    private final ExpositionFormatWriter writer;

    ScrapeFormat(ExpositionFormatWriter writer) {
        this.writer = writer;
    }

    /** The metrics as text in UTF-8. */
    public byte[] write(MetricSnapshots metrics) {
        ByteArrayOutputStream text = new ByteArrayOutputStream(TYPICAL_BYTES);
        try {
            writer.write(text, metrics);
        } catch (IOException e) {
            throw new UncheckedIOException("metrics could not be written to memory", e);
        }
        return text.toByteArray();
    }

    ContentType contentType() {
        return ContentTypes.parse(writer.getContentType());
    }

    /** OpenMetrics for those who name it in Accept, whatever else they name; weights never exclude it in practice. */
    static ScrapeFormat acceptedBy(HttpRequest request) {
        return request.getHeader("Accept")
                .filter(accept -> accept.value().contains(OPEN_METRICS_TYPE))
                .map(accept -> OPEN_METRICS)
                .orElse(PROMETHEUS);
    }
}
