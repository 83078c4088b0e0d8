package io.ottla.benchmarks.results;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** A drawing of lines and texts on white. */
final class Svg {
    private final StringBuilder source = new StringBuilder();

    Svg(int width, int height, int fontSize) {
        add(
                "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%d\" height=\"%d\" font-family=\"sans-serif\" font-size=\"%d\">",
                width, height, fontSize);
        add("<rect width=\"100%%\" height=\"100%%\" fill=\"white\"/>");
    }

    /** The anchor is {@code start}, {@code middle} or {@code end}. */
    void text(double x, double y, String anchor, String words) {
        add(
                "<text x=\"%.1f\" y=\"%.1f\" text-anchor=\"%s\">%s</text>",
                x, y, anchor, words.replace("&", "&amp;").replace("<", "&lt;"));
    }

    /** A line through points, each given as x and y. */
    void line(String colour, int width, double... coordinates) {
        String points = Arrays.stream(coordinates)
                .mapToObj(value -> String.format(Locale.ROOT, "%.1f", value))
                .collect(Collectors.joining(" "));
        add("<polyline points=\"%s\" fill=\"none\" stroke=\"%s\" stroke-width=\"%d\"/>", points, colour, width);
    }

    String finish() {
        return source + "</svg>\n";
    }

    private void add(String format, Object... values) {
        source.append(String.format(Locale.ROOT, format, values)).append('\n');
    }
}
