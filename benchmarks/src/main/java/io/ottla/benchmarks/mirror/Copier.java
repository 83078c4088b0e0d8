package io.ottla.benchmarks.mirror;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.ottla.benchmarks.rig.Broker;
import io.ottla.benchmarks.rig.Child;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.Refusal;
import io.ottla.benchmarks.rig.Run;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** One of the three ways to copy topics from "east" to "west". */
final class Copier implements AutoCloseable {
    static final String LINK = "link";
    static final String FLOW = "flow";
    static final String MIRROR_MAKER = "mirrormaker";

    private static final String MIRROR_MAKER_VERSION = "4.3.1";

    private final Run run;
    private final String name;
    private final String source;
    private final String topics;
    private final Cluster west;
    private Child process;

    Copier(Run run, String name, String source, String topics, Cluster west) {
        this.run = run;
        this.name = name;
        this.source = source;
        this.topics = topics;
        this.west = west;
    }

    String name() {
        return name;
    }

    Topic copyOf(String topic, int partitions) {
        return new Topic(west.address(1), name.equals(LINK) ? topic : "east." + topic, partitions);
    }

    /** Starts copying, and returns the processes that do it: the target's node, and the copier's own if it has one. */
    Broker start() throws Exception {
        if (name.equals(LINK)) {
            createLink();
            return west.broker();
        }
        String file = properties().toString();
        process = Child.start(
                run.log(name),
                Map.of(),
                name.equals(FLOW)
                        ? List.of(Run.LAUNCHER.toString(), "mirror", "run", file)
                        : List.of(
                                Child.jdk("java"),
                                "-Xms256m",
                                "-Xmx2g",
                                "-XX:+UseG1GC",
                                "-cp",
                                run.libraries("mirror", MIRROR_MAKER_VERSION)
                                        .resolve("*")
                                        .toString(),
                                "org.apache.kafka.connect.mirror.MirrorMaker",
                                file));
        return west.broker().plus(process.pid());
    }

    /** Starts the command that fails the link over. */
    Child failOver() throws IOException {
        return Child.start(
                run.log("failover"),
                Map.of(),
                List.of(
                        Run.LAUNCHER.toString(),
                        "mirror",
                        "link",
                        "failover",
                        "east",
                        "--all",
                        "--url",
                        west.http(1).toString()));
    }

    private void createLink() throws Exception {
        List<Map<String, String>> configs = Map.of(
                        "bootstrap.servers",
                        source,
                        "topics",
                        topics,
                        "schemas.sync.enable",
                        "false",
                        "acl.sync.enable",
                        "false")
                .entrySet()
                .stream()
                .map(setting -> Map.of("name", setting.getKey(), "value", setting.getValue()))
                .toList();
        HttpRequest request = HttpRequest.newBuilder(west.http(1).resolve("/kafka/v3/clusters/-/links?link_name=east"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(
                        new ObjectMapper().writeValueAsString(Map.of("configs", configs))))
                .build();
        HttpResponse<String> response = Cluster.HTTP.send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() >= 300) {
            throw new Refusal("the link was refused: " + response.body());
        }
    }

    private Path properties() throws IOException {
        List<String> lines = new ArrayList<>(List.of(
                "clusters=east,west",
                "east.bootstrap.servers=" + source,
                "west.bootstrap.servers=" + west.address(1),
                "east->west.enabled=true",
                "east->west.topics=" + topics,
                "tasks.max=2",
                "emit.heartbeats.enabled=false",
                "sync.topic.acls.enabled=false"));
        Stream.of(
                        "",
                        "checkpoints.topic.",
                        "heartbeats.topic.",
                        "offset-syncs.topic.",
                        "offset.storage.",
                        "status.storage.",
                        "config.storage.")
                .forEach(prefix -> lines.add(prefix + "replication.factor=1"));
        if (name.equals(MIRROR_MAKER)) {
            lines.add("west.plugin.discovery=service_load"); // Starts without scanning the class path.
        }
        return Files.write(run.work(name).resolve("mm2.properties"), lines);
    }

    @Override
    public void close() {
        if (process != null) {
            process.close();
        }
    }
}
