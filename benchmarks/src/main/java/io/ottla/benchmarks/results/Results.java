package io.ottla.benchmarks.results;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What one benchmark measured. Its file {@code NAME.tsv} has the facts as lines {@code # KEY<tab>VALUE}, a heading, and the figures.
 *
 * @param facts how and where it was measured; {@code peer} names the product that ratios divide by
 */
public record Results(String name, Map<String, String> facts, List<Figure> figures) {
    public static final String PEER = "peer";
    public static final String NOISE = "noise_pct";
    public static final String PARTIAL = "partial";

    /** The name of a peer that is another build of Ottla. */
    public static final String OTHER_BUILD = "other";

    /**
     * The share of the machine that other work may take during a run that counts. The hypervisor's time is such work, and a broker's own
     * fsyncs to a virtual disk cause up to a tenth.
     */
    public static final double MAX_NOISE_PERCENT = 15;

    private static final String EXTENSION = ".tsv";

    public static Path file(Path folder, String name) {
        return folder.resolve(name + EXTENSION);
    }

    /** The results files of a folder, by name. */
    public static List<Path> files(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(file -> file.toString().endsWith(EXTENSION))
                    .sorted()
                    .toList();
        }
    }

    public static Results read(Path file) throws IOException {
        Map<String, String> facts = new LinkedHashMap<>();
        List<Figure> figures = new ArrayList<>();
        for (String line : Files.readAllLines(file)) {
            try {
                if (line.startsWith("# ")) {
                    String[] fact = line.substring(2).split("\t", 2);
                    facts.put(fact[0], fact[1]);
                } else if (!line.isBlank() && !line.equals(Figure.HEADING)) {
                    figures.add(Figure.parse(line));
                }
            } catch (NumberFormatException | IndexOutOfBoundsException malformed) {
                throw new IOException(file + " is no results file; this line is neither a fact nor a figure: " + line);
            }
        }
        String name = file.getFileName().toString();
        return new Results(name.substring(0, name.length() - EXTENSION.length()), facts, figures);
    }

    /** Writes the file into a folder, and returns it. */
    public Path write(Path folder) throws IOException {
        List<String> lines = new ArrayList<>();
        facts.forEach((key, value) -> lines.add("# " + key + "\t" + value));
        lines.add(Figure.HEADING);
        figures.forEach(figure -> lines.add(figure.row()));
        return Files.write(file(folder, name), lines);
    }

    /** Why these results must be neither checked nor published. */
    public Optional<String> objection() {
        if (facts.containsKey(PARTIAL)) {
            return Optional.of("the run used " + facts.get(PARTIAL) + "; run it in full");
        }
        double noise = Double.parseDouble(facts.getOrDefault(NOISE, "0"));
        return noise > MAX_NOISE_PERCENT
                ? Optional.of("other work took " + noise + " % of the machine; run it again on a quiet one")
                : Optional.empty();
    }

    String peer() {
        return facts.getOrDefault(PEER, "");
    }

    /** The figures of all products but the peer. */
    List<Figure> own() {
        return figures.stream()
                .filter(figure -> !figure.product().equals(peer()))
                .toList();
    }

    Optional<Figure> find(String product, String workload, String metric) {
        return figures.stream()
                .filter(figure -> figure.product().equals(product)
                        && figure.workload().equals(workload)
                        && figure.metric().equals(metric))
                .findFirst();
    }

    Optional<Figure> peerOf(Figure figure) {
        return find(peer(), figure.workload(), figure.metric());
    }

    /** The figure's median divided by the peer's, if that is above zero. */
    Optional<Double> ratio(Figure figure) {
        return ratio(figure, peer());
    }

    Optional<Double> ratio(Figure figure, String divisor) {
        return find(divisor, figure.workload(), figure.metric())
                .filter(other -> other.median() > 0)
                .map(other -> figure.median() / other.median());
    }
}
