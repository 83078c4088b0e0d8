package io.ottla.web.metrics;

import io.prometheus.metrics.model.snapshots.Labels;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Truncates lists to their limits and counts the entries omitted from one scrape. */
final class Omissions {
    private final Map<Labels, Integer> omitted = new LinkedHashMap<>();

    /**
     * The first items in this order.
     *
     * @param kind what the items are, in the plural, for the gauge that tells how many are missing
     */
    <T> List<T> cut(String kind, int limit, Collection<T> items, Comparator<? super T> order) {
        List<T> shown = items.stream().sorted(order).limit(limit).toList();
        omitted.put(Labels.of("kind", kind), items.size() - shown.size());
        return shown;
    }

    /** The first counts in the order of their names, each with its name as this label. */
    Map<Labels, Integer> cutCounts(String kind, int limit, String label, Map<String, Integer> counts) {
        Map<Labels, Integer> shown = new LinkedHashMap<>();
        cut(kind, limit, counts.entrySet(), Map.Entry.<String, Integer>comparingByKey())
                .forEach(count -> shown.put(Labels.of(label, count.getKey()), count.getValue()));
        return shown;
    }

    /** At least so many of this kind have no series. */
    void leftOut(String kind, int count) {
        omitted.merge(Labels.of("kind", kind), count, Math::max);
    }

    void gather(Families families) {
        families.gauge(
                "ottla_metrics_omitted",
                "Things beyond the limit of time series, which have none of their own",
                omitted,
                Integer::doubleValue);
    }
}
