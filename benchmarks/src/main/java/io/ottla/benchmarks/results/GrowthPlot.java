package io.ottla.benchmarks.results;

import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Draws one panel for each metric, over workloads named {@code AXIS-SIZE} in rising order. Both axes are logarithmic. */
final class GrowthPlot {
    private static final int PANEL = 280;
    private static final int WIDTH = 220;
    private static final int TOP = 48;
    private static final int BOTTOM = 208;

    private GrowthPlot() {}

    /** The SVG, if a metric has two sizes or more. */
    static Optional<String> of(Results results) {
        Map<String, List<Figure>> metrics = results.own().stream()
                .collect(Collectors.groupingBy(Figure::metric, LinkedHashMap::new, Collectors.toList()));
        List<List<Figure>> panels = metrics.values().stream()
                .filter(points -> points.size() > 1 && points.stream().anyMatch(point -> point.median() > 0))
                .toList();
        if (panels.isEmpty()) {
            return Optional.empty();
        }
        Svg svg = new Svg(PANEL * panels.size() + 20, 255, 10);
        for (int i = 0; i < panels.size(); i++) {
            panel(svg, panels.get(i), 40 + PANEL * i);
        }
        return Optional.of(svg.finish());
    }

    private static void panel(Svg svg, List<Figure> points, int left) {
        DoubleSummaryStatistics values = points.stream()
                .mapToDouble(Figure::median)
                .filter(value -> value > 0)
                .summaryStatistics();
        double low = values.getMin() / 2;
        double high = Math.max(values.getMax(), 10 * low);
        Figure first = points.get(0);
        double span = Math.log(size(points.get(points.size() - 1)) / size(first));
        svg.text(left + WIDTH / 2.0, 20, "middle", first.metric().replace('_', ' '));
        svg.text(
                left + WIDTH / 2.0,
                BOTTOM + 34,
                "middle",
                first.workload().replaceFirst("-\\d+$", "") + " (both axes logarithmic)");
        svg.line("#bbb", 1, left, TOP, left, BOTTOM, left + WIDTH, BOTTOM);
        double[] curve = new double[2 * points.size()];
        for (int i = 0; i < points.size(); i++) {
            Figure point = points.get(i);
            double x = left + WIDTH * Math.log(size(point) / size(first)) / span;
            double y = BOTTOM - (BOTTOM - TOP) * Math.log(Math.max(low, point.median()) / low) / Math.log(high / low);
            curve[2 * i] = x;
            curve[2 * i + 1] = y;
            svg.text(x, y - 8, "middle", Figure.rounded(point.median()));
            svg.text(x, BOTTOM + 16, "middle", Figure.rounded(size(point)));
        }
        svg.line("#1f6f8b", 2, curve);
    }

    private static double size(Figure point) {
        return Double.parseDouble(point.workload().substring(point.workload().lastIndexOf('-') + 1));
    }
}
