package io.ottla.benchmarks.results;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Draws ratios to the peer as bars from 1 to the left or the right, on a logarithmic scale. */
final class RatioPlot {
    private static final int LABELS = 330;
    private static final int WIDTH = 420;
    private static final int ROW = 22;
    private static final double[] TICKS = {0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5};

    private RatioPlot() {}

    /** The SVG, if one of the figures has a ratio. */
    static Optional<String> of(Results results, List<Figure> figures) {
        List<Figure> drawn = figures.stream()
                .filter(figure -> results.ratio(figure).orElse(0.0) > 0)
                .toList();
        if (drawn.isEmpty()) {
            return Optional.empty();
        }
        int height = 70 + drawn.size() * ROW;
        Svg svg = new Svg(LABELS + WIDTH + 70, height, 12);
        svg.text(
                10,
                20,
                "start",
                results.name() + ": Ottla divided by " + results.peer() + "; green where Ottla is better");
        for (double tick : TICKS) {
            svg.line(tick == 1 ? "#444" : "#ddd", 1, x(tick), 36, x(tick), height - 22);
            svg.text(x(tick), height - 8, "middle", Figure.rounded(tick).replaceFirst("(\\.\\d*?)0+$", "$1"));
        }
        for (int i = 0; i < drawn.size(); i++) {
            bar(svg, drawn.get(i), results.ratio(drawn.get(i)).orElseThrow(), 40 + i * ROW);
        }
        return Optional.of(svg.finish());
    }

    private static void bar(Svg svg, Figure figure, double ratio, int top) {
        String product = figure.product().equals("ottla") ? "" : figure.product() + ", ";
        boolean better = figure.isRate() ? ratio >= 1 : ratio <= 1;
        svg.text(
                LABELS - 10,
                top + 12,
                "end",
                product + figure.workload() + ": " + figure.metric().replace('_', ' '));
        svg.line(better ? "#3a9a5c" : "#d9822b", 14, x(1), top + 8, x(ratio), top + 8);
        svg.text(LABELS + WIDTH + 16, top + 12, "start", String.format(Locale.ROOT, "%.2f", ratio));
    }

    private static double x(double ratio) {
        double share = Math.log(ratio / TICKS[0]) / Math.log(TICKS[TICKS.length - 1] / TICKS[0]);
        return LABELS + WIDTH * Math.max(0, Math.min(1, share));
    }
}
