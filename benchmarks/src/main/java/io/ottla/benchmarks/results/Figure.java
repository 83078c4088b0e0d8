package io.ottla.benchmarks.results;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;

/** One metric of one product under one workload, over all rounds: a row of a results file. */
public record Figure(
        String product, String workload, String metric, double median, double min, double max, int rounds) {
    static final String HEADING = "product\tworkload\tmetric\tmedian\tmin\tmax\trounds";

    static Figure of(String product, String workload, String metric, List<Double> values) {
        double[] sorted =
                values.stream().mapToDouble(Double::doubleValue).sorted().toArray();
        int count = sorted.length;
        double median = (sorted[(count - 1) / 2] + sorted[count / 2]) / 2;
        return new Figure(product, workload, metric, median, sorted[0], sorted[count - 1], count);
    }

    static Figure parse(String row) {
        String[] field = row.split("\t");
        return new Figure(
                field[0],
                field[1],
                field[2],
                Double.parseDouble(field[3]),
                Double.parseDouble(field[4]),
                Double.parseDouble(field[5]),
                Integer.parseInt(field[6]));
    }

    String row() {
        return String.join(
                "\t", product, workload, metric, rounded(median), rounded(min), rounded(max), String.valueOf(rounds));
    }

    /** The median, and the range if there were several rounds. */
    String text() {
        return rounded(median) + (rounds == 1 ? "" : " (" + rounded(min) + " to " + rounded(max) + ")");
    }

    /** Rates are better when higher, all else when lower. */
    boolean isRate() {
        return metric.endsWith("_per_s");
    }

    /** Three significant digits, or the whole number if that has more. */
    static String rounded(double value) {
        return Math.abs(value) >= 100 || value == Math.rint(value)
                ? Long.toString(Math.round(value))
                : new BigDecimal(value).round(new MathContext(3)).toPlainString();
    }
}
