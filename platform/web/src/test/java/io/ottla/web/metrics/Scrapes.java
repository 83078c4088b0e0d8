package io.ottla.web.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;

/** Scrapes a node's metrics without HTTP. */
public final class Scrapes {
    /** Limits that leave nothing out. */
    public static final SeriesLimits WIDE_LIMITS = new SeriesLimits(1_000, 5_000, 5_000);

    private Scrapes() {}

    /** The lines of one scrape in Prometheus' text format. */
    public static List<String> lines(BrokerStats stats, SeriesLimits limits) {
        byte[] text = ScrapeFormat.PROMETHEUS.write(
                NodeMetrics.registry(stats, limits).scrape());
        return new String(text, UTF_8).lines().toList();
    }
}
