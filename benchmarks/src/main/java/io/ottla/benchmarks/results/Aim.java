package io.ottla.benchmarks.results;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A row of aims.tsv: a bound of a ratio to the peer, or of a product's own figure.
 *
 * @param relation {@code ratio} or {@code value}, followed by {@code <=} or {@code >=}
 * @param divisor the product that a ratio divides by, if that is not the peer
 */
public record Aim(
        String benchmark,
        String product,
        String workload,
        String metric,
        String relation,
        double limit,
        Optional<String> divisor) {

    public static List<Aim> read(Path file) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> line.split("\t"))
                .map(field -> new Aim(
                        field[0],
                        field[1],
                        field[2],
                        field[3],
                        field[4],
                        Double.parseDouble(field[5]),
                        Stream.of(field).skip(6).findFirst()))
                .toList();
    }

    boolean covers(Results results, Figure figure) {
        return Stream.of(benchmark, benchmark + "-jdk25").anyMatch(results.name()::equals)
                && product.equals(figure.product())
                && workload.equals(figure.workload())
                && metric.equals(figure.metric());
    }

    /** The bound and whether the figure keeps it. */
    String verdict(Results results, Figure figure) {
        Optional<Double> reached = relation.startsWith("ratio")
                ? results.ratio(figure, divisor.orElse(results.peer()))
                : Optional.of(figure.median());
        String bound = relation.replaceFirst("[<>]", divisor.map(" to "::concat).orElse("") + " $0") + " "
                + Figure.rounded(limit);
        return reached.map(value -> relation.endsWith("<=") ? value <= limit : value >= limit)
                .map(met -> bound + (met ? ": met" : ": missed"))
                .orElse(bound);
    }
}
