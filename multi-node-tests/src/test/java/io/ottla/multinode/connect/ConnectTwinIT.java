package io.ottla.multinode.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeExtension;
import io.ottla.multinode.harness.Peers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** One scripted plugin meets the same faults in Kafka's worker and in Ottla's. Ottla loses nothing, and doubles no more. */
@Tag("long")
@Tag("part:connect")
class ConnectTwinIT {
    private static final int MINUTES = Integer.getInteger("ottla.twin.minutes", 0);
    private static final int CASES = MINUTES == 0 ? 6 : 20;

    @RegisterExtension
    static final NodeExtension NODE = NodeExtension.with(settings -> settings.with(
                    "ottla.connect.config",
                    Build.peerSources().resolve("twin-worker.properties").toString())
            .with("group.initial.rebalance.delay.ms", "0")
            .with("ottla.connect.restart.backoff.ms", "200"));

    @RegisterExtension
    final Peers peers = new Peers();

    private final Path dir = peers.folder("connect-twin");

    @Test
    void losesNothingAndDoublesNoMoreThanKafka(@TempDir Path classes) throws IOException {
        Path plugins = Plugins.of(NODE.process());
        Plugins.installScripted(plugins, classes);
        Map<String, String> settings = new HashMap<>(Utils.propsToStringMap(Utils.loadProps(
                Build.peerSources().resolve("twin-worker.properties").toString())));
        settings.putAll(Map.of(
                "plugin.path",
                plugins.toString(),
                "plugin.discovery",
                "only_scan",
                "exactly.once.source.support",
                "disabled",
                "session.timeout.ms",
                "10000"));
        ConnectWorker kafka = ConnectWorker.startNewest(peers, NODE.bootstrap(), "twin-worker", settings);
        long seed = Long.getLong("ottla.seed", MINUTES == 0 ? 1 : System.currentTimeMillis() / 1_000);
        Instant end = Instant.now().plus(Duration.ofMinutes(MINUTES));
        ExecutorService beside = Executors.newSingleThreadExecutor();
        try (Admin admin = JavaClients.admin(NODE.bootstrap())) {
            do {
                round(seed++, kafka, admin, beside);
            } while (Instant.now().isBefore(end));
        } finally {
            beside.shutdownNow();
        }
    }

    private void round(long seed, ConnectWorker kafka, Admin admin, ExecutorService beside) throws IOException {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        List<TwinCase> cases = new ArrayList<>(TwinCase.KNOWN);
        Stream.generate(() -> TwinCase.of(random)).limit(CASES).forEach(cases::add);
        Map<ScriptedConnector, TwinCase> theirs = connectors("kafka-" + seed, cases);
        Map<ScriptedConnector, TwinCase> ours = connectors("ottla-" + seed, cases);
        String repeat = "repeat it with make connect-twin MINUTES=1 SEED=" + seed;
        System.out.println("round " + seed + "; " + repeat);
        Runnable killKafka = () -> {
            kafka.process().kill9();
            kafka.process().restart();
        };
        Future<?> inKafka = beside.submit(() -> {
            await().atMost(Duration.ofMinutes(5))
                    .until(() -> kafka.get("/health").status() == 200);
            new TwinRound(kafka, true, killKafka, admin, theirs).run();
        });
        ConnectClient api = new ConnectClient(NODE.process().addresses().http());
        new TwinRound(api, false, () -> Workers.kill9(NODE.process()), admin, ours).run();
        await().atMost(Duration.ofMinutes(15)).until(inKafka::isDone);
        JavaClients.get(inKafka);
        var twins = theirs.keySet().iterator();
        ours.forEach((one, script) -> compare(one, twins.next(), script, repeat));
    }

    private static void compare(ScriptedConnector ottla, ScriptedConnector kafka, TwinCase script, String repeat) {
        List<String> ours = ottla.output();
        List<String> theirs = kafka.output();
        int lost = kafka.input().size() - Set.copyOf(theirs).size();
        System.out.printf(
                "%s %s: doubled %d, Kafka doubled %d and lost %d%n",
                ottla.name(), script, doubled(ours), doubled(theirs), lost);
        assertThat(Set.copyOf(ours))
                .as("what %s wrote in %s; %s", ottla.name(), script, repeat)
                .containsExactlyInAnyOrderElementsOf(ottla.input());
        assertThat(doubled(ours))
                .as("what %s doubled in %s; %s", ottla.name(), script, repeat)
                // Records of a shared offset come again unless all of them are known to be written.
                .isLessThanOrEqualTo(doubled(theirs)
                        + (script.plugin() == TwinCase.Plugin.SHARING_SOURCE ? 5 * ScriptedConnector.PARTITIONS : 0));
    }

    private static int doubled(List<String> records) {
        return records.size() - Set.copyOf(records).size();
    }

    private Map<ScriptedConnector, TwinCase> connectors(String prefix, List<TwinCase> cases) throws IOException {
        Map<ScriptedConnector, TwinCase> connectors = new LinkedHashMap<>();
        for (TwinCase script : cases) {
            String name = prefix + "-" + connectors.size();
            connectors.put(
                    new ScriptedConnector(
                                    NODE.bootstrap(),
                                    dir,
                                    name,
                                    !script.plugin().isSource())
                            .withTopic(),
                    script);
        }
        return connectors;
    }
}
