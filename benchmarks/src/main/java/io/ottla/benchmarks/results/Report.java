package io.ottla.benchmarks.results;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows results as a table and as a plot. */
public record Report(Results results, List<Aim> aims) {

    public String markdown() {
        StringBuilder page = new StringBuilder("## " + results.name() + "\n\n");
        results.facts()
                .forEach((key, value) ->
                        page.append("- ").append(key).append(": ").append(value).append('\n'));
        page.append("\n| product | workload | metric | median (range) | peer | ratio | rounds | aim |\n");
        page.append("| --- ".repeat(8)).append("|\n");
        for (Figure figure : results.own()) {
            page.append(String.format(
                    Locale.ROOT,
                    "| %s | %s | %s | %s | %s | %s | %d | %s |\n",
                    figure.product(),
                    figure.workload(),
                    figure.metric(),
                    figure.text(),
                    results.peerOf(figure).map(Figure::text).orElse(""),
                    results.ratio(figure)
                            .map(ratio -> String.format(Locale.ROOT, "%.2f", ratio))
                            .orElse(""),
                    figure.rounds(),
                    aimsOf(figure).map(aim -> aim.verdict(results, figure)).collect(Collectors.joining("; "))));
        }
        return page.toString();
    }

    /** Writes the results into a folder, with their plot if they have one. */
    public void write(Path folder) throws IOException {
        results.write(folder);
        Optional<String> plot =
                results.name().startsWith("growth-") ? GrowthPlot.of(results) : RatioPlot.of(results, headlines());
        if (plot.isPresent()) {
            Files.writeString(folder.resolve(results.name() + ".svg"), plot.get());
        }
    }

    /** The figures that have an aim, or all if none has. */
    private List<Figure> headlines() {
        List<Figure> aimedAt = results.own().stream()
                .filter(figure -> aimsOf(figure).findAny().isPresent())
                .toList();
        return aimedAt.isEmpty() ? results.own() : aimedAt;
    }

    /** Aims are set against the usual peer, not against another build. */
    private Stream<Aim> aimsOf(Figure figure) {
        return aims.stream().filter(aim -> !results.peer().equals(Results.OTHER_BUILD) && aim.covers(results, figure));
    }
}
