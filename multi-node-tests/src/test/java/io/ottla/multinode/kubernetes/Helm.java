package io.ottla.multinode.kubernetes;

import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.Requirement;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The real Helm with a chart. It never reads the user's own configuration or clusters. */
final class Helm {
    static final Path CHART = Build.source("packaging/helm/ottla");

    private static final String RELEASE = "71b49ba93d737bc3c19722c68a1d33f57f99f7a0";

    private Helm() {}

    /** Unpacks the chart of 0.4.0 into this folder. */
    static Path releasedChart(Path dir) {
        String archive = dir.resolve("released.tar").toString();
        String root = Build.source("").toString();
        ClientProcess git = ClientProcess.command(
                "git", "-C", root, "archive", "-o", archive, RELEASE, "packaging/helm", "docs/alerts.yml");
        Requirement.require(git.run().exitCode() == 0, "the commit of 0.4.0 is missing: git fetch --unshallow");
        ClientProcess.command("tar", "-xf", archive, "-C", dir.toString()).output();
        return dir.resolve("packaging/helm/ottla");
    }

    /**
     * A command that takes a release, the chart and values.
     *
     * @param home the folder of its own files, and of the file {@code kubeconfig} if it is to reach a server
     * @param values as for {@code --set}
     */
    static ClientProcess command(Path home, Path chart, List<String> words, List<String> values) {
        List<String> all = new ArrayList<>(words);
        all.addAll(List.of("ottla", chart.toString(), "--set", "image.repository=ottla"));
        values.forEach(value -> all.addAll(List.of("--set", value)));
        return command(home, all);
    }

    static ClientProcess command(Path home, List<String> words) {
        return ClientProcess.command(
                        Stream.concat(Stream.of("helm"), words.stream()).toList())
                .within(Duration.ofMinutes(5))
                .environment("KUBECONFIG", home.resolve("kubeconfig").toString())
                .environment("HELM_KUBEAPISERVER", "")
                .environment("HELM_KUBECONTEXT", "")
                .environment("KUBERNETES_SERVICE_HOST", "")
                .environment("KUBECACHEDIR", home.resolve("cache").toString())
                .environment("HELM_CACHE_HOME", home.resolve("cache").toString())
                .environment("HELM_CONFIG_HOME", home.resolve("config").toString())
                .environment("HELM_DATA_HOME", home.resolve("data").toString());
    }
}
