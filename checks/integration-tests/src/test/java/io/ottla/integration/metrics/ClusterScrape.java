package io.ottla.integration.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.OttlaCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The lines of {@code /metrics} of all running nodes. Labels are selected as {@code name=value}. */
public record ClusterScrape(List<String> lines) {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    public static ClusterScrape of(OttlaCluster cluster) throws IOException, InterruptedException {
        List<String> lines = new ArrayList<>();
        for (int node = 1; node <= cluster.size(); node++) {
            if (cluster.isRunning(node)) {
                HttpRequest request = HttpRequest.newBuilder(URI.create(cluster.httpUrl(node) + "/metrics"))
                        .build();
                HttpResponse<String> response = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
                assertThat(response.statusCode()).isEqualTo(200);
                lines.addAll(response.body().lines().toList());
            }
        }
        return new ClusterScrape(lines);
    }

    /** The value of each matching series, rounded down. */
    List<Long> values(String name, String... labels) {
        return lines.stream()
                .filter(line -> line.startsWith(name + "{") || line.startsWith(name + " "))
                .filter(line -> Arrays.stream(labels).allMatch(label -> line.contains(label.replace("=", "=\"") + '"')))
                .map(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .toList();
    }

    public long sum(String name, String... labels) {
        return values(name, labels).stream().mapToLong(Long::longValue).sum();
    }
}
