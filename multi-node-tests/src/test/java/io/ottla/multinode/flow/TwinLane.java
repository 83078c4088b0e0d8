package io.ottla.multinode.flow;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.multinode.harness.FreePorts;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.PeerProcess;
import io.ottla.multinode.harness.Peers;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** A target of the twin test, and the flow or the MirrorMaker that copies to it. */
final class TwinLane implements AutoCloseable {
    final OttlaProcess target;
    /** The partitions that may hold records twice, because their copy lost its end. */
    final Set<Integer> recopied = new HashSet<>();

    private final Peers peers;
    private final String source;
    private final String[] settings;
    private final String http = FreePorts.addresses(1).get(0);
    PeerProcess copier;

    TwinLane(Peers peers, OttlaProcess target, String source, List<String> settings) {
        this.peers = peers;
        this.target = target;
        this.source = source;
        this.settings = settings.toArray(String[]::new);
    }

    void startMirrorMaker() {
        copier = MirrorMaker.start(peers, "east", source, target.bootstrap(), settings);
    }

    void startFlow() {
        Path dir = peers.folder("flow");
        Path file = MirrorMaker.file(dir, "east", source, target.bootstrap(), settings);
        copier = peers.startOttla(dir, "mirror", "run", file.toString(), "--http", http);
    }

    /** The flow's element of {@code /mirror/flows}, without its metrics. */
    JsonNode report() throws IOException {
        try (var page = URI.create("http://" + http + "/mirror/flows").toURL().openStream()) {
            return ((ObjectNode) new ObjectMapper().readTree(page).get(0)).without("metrics");
        }
    }

    /** The topics that are neither copier's own. */
    Set<String> copies() {
        try (Admin admin = JavaClients.admin(target.bootstrap())) {
            return JavaClients.get(admin.listTopics().names()).stream()
                    .filter(topic -> topic.contains("orders"))
                    .collect(Collectors.toSet());
        }
    }

    /** The committed records of the copy. One that was copied again after a loss counts once. */
    Map<Integer, List<String>> records(String copy) {
        assertThat(copies()).contains(copy); // A consumer would create it.
        Map<Integer, List<String>> records = records(target.bootstrap(), copy);
        recopied.forEach(partition -> records.computeIfPresent(
                partition, (same, all) -> all.stream().distinct().toList()));
        return records;
    }

    static Map<Integer, List<String>> records(String bootstrap, String topic) {
        return JavaClients.readAll(bootstrap, topic).stream()
                .collect(Collectors.groupingBy(
                        ConsumerRecord::partition,
                        HashMap::new,
                        Collectors.mapping(TwinLane::text, Collectors.toList())));
    }

    static String text(ConsumerRecord<String, String> record) {
        return record.key() + "@" + record.timestamp() + "#" + Objects.hashCode(record.value())
                + Arrays.hashCode(record.headers().toArray());
    }

    @Override
    public void close() {
        if (copier != null) {
            copier.kill9();
        }
        target.close();
    }
}
