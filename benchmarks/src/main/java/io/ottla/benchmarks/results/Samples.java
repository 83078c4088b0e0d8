package io.ottla.benchmarks.results;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Collects the values of a run, and logs each. Thread-safe. */
public final class Samples {
    private record Key(String product, String workload, String metric) {}

    private final Map<Key, List<Double>> values = new LinkedHashMap<>();
    private final Map<Key, List<Double>> noise = new LinkedHashMap<>();
    private final Map<String, Set<String>> remarks = new LinkedHashMap<>();

    /** Takes the values of one product under one workload. */
    public final class Recorder {
        private final String product;
        private final String workload;

        private Recorder(String product, String workload) {
            this.product = product;
            this.workload = workload;
        }

        /** One round's value. */
        public void add(String metric, double value) {
            if (!Double.isFinite(value)) {
                throw new IllegalStateException(this + " " + metric + " is " + value);
            }
            System.err.println(this + " " + metric + " " + Figure.rounded(value));
            append(values, new Key(product, workload, metric), value);
        }

        /** The percent of the machine that other work took during one round. */
        public void noise(double percent) {
            System.err.println(this + " " + Results.NOISE + " " + Figure.rounded(percent));
            append(noise, new Key(product, workload, ""), percent);
        }

        /** The time for the warm-up ran out. */
        public void notWarm() {
            remark("not_warm", workload + " (" + product + ")");
        }

        /** A disturbed sample was taken again. */
        public void repeated() {
            remark("repeated", workload + " (" + product + ")");
        }

        @Override
        public String toString() {
            return product + " " + workload;
        }
    }

    public Recorder of(String product, String workload) {
        return new Recorder(product, workload);
    }

    private synchronized void append(Map<Key, List<Double>> lists, Key key, double value) {
        lists.computeIfAbsent(key, first -> new ArrayList<>()).add(value);
    }

    private synchronized void remark(String fact, String subject) {
        remarks.computeIfAbsent(fact, first -> new LinkedHashSet<>()).add(subject);
    }

    /** Adds the noise to the facts: its highest median over all products and workloads. */
    public synchronized Results results(String name, Map<String, String> given) {
        Map<String, String> facts = new LinkedHashMap<>(given);
        double highest =
                figures(noise).stream().mapToDouble(Figure::median).max().orElse(0);
        facts.put(Results.NOISE, String.format(Locale.ROOT, "%.1f", highest));
        remarks.forEach((fact, subjects) -> facts.put(fact, String.join(", ", subjects)));
        return new Results(name, facts, figures(values));
    }

    private static List<Figure> figures(Map<Key, List<Double>> lists) {
        List<Figure> figures = new ArrayList<>();
        lists.forEach((key, list) -> figures.add(Figure.of(key.product(), key.workload(), key.metric(), list)));
        return figures;
    }
}
