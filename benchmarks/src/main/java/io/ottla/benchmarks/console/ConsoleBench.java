package io.ottla.benchmarks.console;

import io.ottla.benchmarks.growth.Scale;
import io.ottla.benchmarks.results.Samples;
import io.ottla.benchmarks.rig.Broker;
import io.ottla.benchmarks.rig.Child;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.Refusal;
import io.ottla.benchmarks.rig.Run;
import io.ottla.benchmarks.rig.TimeLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;

/** The console on a new node: its first view, the node's CPU while it is open, and its lists with many topics. */
public final class ConsoleBench {
    private static final long SETTLE_MS = 3_000;
    private static final int TOPICS_PER_REQUEST = 500;
    private static final Map<String, String> LISTS = new TreeMap<>(Map.of(
            "topics",
            "topics",
            "topics-sorted",
            "topics?sort=size_bytes&page=100",
            "topics-searched",
            "topics?search=99",
            "overview",
            "overview"));

    private ConsoleBench() {}

    public static void measure(Run run) throws Exception {
        Cluster cluster = run.cluster(Run.OTTLA, 1).prepare();
        try (Child browser = startBrowser(run)) {
            TimeLimit.run("the browser", Duration.ofMinutes(5), () -> view(run, cluster, browser));
        }
        List<NewTopic> topics = IntStream.range(0, run.size(10_000, 500))
                .mapToObj(number -> new NewTopic("topic-" + number, 1, (short) 1))
                .toList();
        Scale.create(cluster.clients(), topics, TOPICS_PER_REQUEST);
        for (Map.Entry<String, String> list : LISTS.entrySet()) {
            for (int round = 1; round <= run.rounds(11); round++) {
                long start = System.nanoTime();
                Cluster.awaitHttp(cluster.http(1).resolve("/console/api/" + list.getValue()));
                run.recorder(Run.OTTLA, list.getKey()).add("ms", TimeLimit.msSince(start));
            }
        }
    }

    private static Child startBrowser(Run run) throws IOException {
        Path modules = Run.CHECKOUT.resolve("multi-node-tests/clients/node_modules");
        if (!Files.isDirectory(modules.resolve("playwright-core"))) {
            throw new Refusal("the browser driver is missing; run 'npm ci --prefix multi-node-tests/clients'");
        }
        Path chromium = Stream.of(System.getenv("PATH").split(":"))
                .map(folder -> Path.of(folder, "chromium"))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> new Refusal("chromium is not on the PATH (Debian: apt-get install chromium)"));
        return Child.converse(
                run.log("browser"),
                Map.of("CHROMIUM", chromium.toString()),
                List.of("node", Run.CHECKOUT.resolve("benchmarks/console.js").toString()));
    }

    /** The closed console is measured before and after, because a new JVM's own load still falls. */
    private static void view(Run run, Cluster cluster, Child browser) throws Exception {
        browser.readLine();
        String url = cluster.startParts().http(1).toString();
        String[] first = open(browser, url);
        Samples.Recorder recorder = run.recorder(Run.OTTLA, "view");
        recorder.add("first_view_ms", Double.parseDouble(first[0]));
        recorder.add("transferred_KB", Double.parseDouble(first[1]) / 1000);
        open(browser, "about:blank");
        recorder.add("cpu_before_pct", cpuPercent(run, cluster.broker()));
        open(browser, url);
        recorder.add("cpu_open_pct", cpuPercent(run, cluster.broker()));
        open(browser, "about:blank");
        recorder.add("cpu_after_pct", cpuPercent(run, cluster.broker()));
    }

    private static String[] open(Child browser, String url) throws IOException {
        browser.writeLine(url);
        return browser.readLine().split(" ");
    }

    private static double cpuPercent(Run run, Broker node) throws Exception {
        long lengthMs = run.sample(8).toMillis();
        Thread.sleep(SETTLE_MS);
        double before = node.cpuSeconds();
        Thread.sleep(lengthMs);
        return 100_000 * (node.cpuSeconds() - before) / lengthMs;
    }
}
