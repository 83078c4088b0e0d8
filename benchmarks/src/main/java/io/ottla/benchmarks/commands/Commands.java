package io.ottla.benchmarks.commands;

import io.ottla.benchmarks.results.Results;
import io.ottla.benchmarks.rig.Child;
import io.ottla.benchmarks.rig.Clients;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;

/** The commands on a small and on a ten times larger input. The peer is kcat where it does the same, or another build. */
public final class Commands {
    private static final String SCHEMA = """
            {"type": "record", "name": "Payment", "fields": [
              {"name": "id", "type": "long"},
              {"name": "customer", "type": "string"},
              {"name": "amount", "type": "double"},
              {"name": "at", "type": {"type": "long", "logicalType": "timestamp-millis"}},
              {"name": "state", "type": {"type": "enum", "name": "State", "symbols": ["OPEN", "PAID"]}},
              {"name": "note", "type": ["null", "string"]}]}
            """;
    private static final String TAIL = "tail -b BROKER --url URL --from beginning ";
    private static final String PRODUCE = "produce -q -b BROKER --url URL ";
    private static final String KCAT_READS = "-C -e -q -b BROKER -t ";
    private static final int TOPICS_AT_ONCE = 500;

    private final Run run;
    private final Shell shell;
    private final Clients clients;
    private final String peer;

    private Commands(Run run, Cluster cluster) {
        this.run = run;
        this.shell = new Shell(run, cluster);
        this.clients = cluster.clients();
        this.peer = Run.isKafka(run.peerBroker()) ? run.comparedWith(Shell.KCAT) : Results.OTHER_BUILD;
    }

    public static void records(Run run) throws Exception {
        List<String> workloads =
                run.workloads("produce", "produce-schema", "produce-json", "tail", "tail-json", "tail-decode");
        int records = run.size(2_000_000, 2_000);
        Commands commands = start(run);
        commands.records(workloads, "small", records / 10);
        commands.records(workloads, "large", records);
    }

    public static void lists(Run run) throws Exception {
        List<String> workloads =
                run.workloads("topic-list", "topic-describe", "group-list", "group-describe", "export");
        int count = run.size(5_000, 20);
        Commands commands = start(run);
        commands.createTopicsAndGroups(0, count / 10);
        commands.lists(workloads, "small", count / 10);
        commands.createTopicsAndGroups(count / 10, count);
        commands.lists(workloads, "large", count);
    }

    private static Commands start(Run run) throws Exception {
        Commands commands =
                new Commands(run, run.cluster(Run.OTTLA, 1, Cluster.SAMPLING).startParts());
        if (!commands.peer.equals(Shell.KCAT)) {
            Child.complete(
                    run.log("commands"),
                    "env",
                    "OTTLA_ARCHIVE=now",
                    run.launcher(commands.peer).toString(),
                    "--version");
        }
        return commands;
    }

    private void records(List<String> workloads, String size, int count) throws Exception {
        Path lines = payments(count);
        Path schema = Files.writeString(lines.resolveSibling("payment.avsc"), SCHEMA);
        String plain = clients.create(Clients.topic("plain-" + size, 1, 1));
        String avro = clients.create(Clients.topic("avro-" + size, 1, 1));
        String copy = clients.create(Clients.topic("copy-" + size, 1, 1));
        for (String topic : List.of(avro, copy)) {
            ottla("schema register --url URL " + topic + "-value " + schema);
        }
        ottla(PRODUCE + plain + " --file " + lines);
        ottla(PRODUCE + avro + " --schema --file " + lines);
        Path printed = Files.move(
                ottla(TAIL + avro + " --json"), lines.resolveSibling("printed"), StandardCopyOption.REPLACE_EXISTING);
        for (String workload : workloads) {
            String ours = switch (workload) {
                case "produce" -> PRODUCE + copy + " --file " + lines;
                case "produce-schema" -> PRODUCE + copy + " --schema --file " + lines;
                case "produce-json" -> PRODUCE + copy + " --json --file " + printed;
                case "tail" -> TAIL + plain;
                case "tail-json" -> TAIL + plain + " --json";
                default -> TAIL + avro + " --decode";
            };
            String kcat = switch (workload) {
                case "produce" -> "-P -b BROKER -t " + copy + " -l " + lines;
                case "tail" -> KCAT_READS + plain;
                case "tail-json" -> KCAT_READS + plain + " -J";
                default -> "";
            };
            compare(workload, size, ours, kcat, workload.startsWith("tail") ? count : 0);
        }
    }

    private Path payments(int count) throws IOException {
        Random random = new Random(1);
        String line =
                "{\"id\":%d,\"customer\":\"customer-%d\",\"amount\":%d.%02d,\"at\":%d,\"state\":\"PAID\",\"note\":%s}";
        Iterable<String> lines = () -> IntStream.range(0, count)
                .mapToObj(id -> line.formatted(
                        id,
                        random.nextInt(100_000),
                        random.nextInt(1_000),
                        random.nextInt(100),
                        1_766_744_130_123L + 37L * id,
                        id % 4 == 0 ? "\"second reminder\"" : "null"))
                .iterator();
        return Files.write(run.work("input").resolve("payments"), lines);
    }

    /** Each topic has one partition, and a group with an offset in it. */
    private void createTopicsAndGroups(int from, int to) throws Exception {
        try (Admin admin = clients.admin()) {
            for (int first = from; first < to; first += TOPICS_AT_ONCE) {
                List<String> names = IntStream.range(first, Math.min(to, first + TOPICS_AT_ONCE))
                        .mapToObj(number -> "team-" + number)
                        .toList();
                admin.createTopics(names.stream()
                                .map(name -> Clients.topic(name, 1, 1))
                                .toList())
                        .all()
                        .get();
                Clients.awaitInSync(admin, names);
                KafkaFuture.allOf(names.stream()
                                .map(name -> admin.alterConsumerGroupOffsets(
                                                name, Map.of(new TopicPartition(name, 0), new OffsetAndMetadata(0)))
                                        .all())
                                .toArray(KafkaFuture[]::new))
                        .get();
            }
        }
    }

    private void lists(List<String> workloads, String size, int count) throws IOException {
        for (String workload : workloads) {
            String ours = switch (workload) {
                case "topic-list" -> "topic list";
                case "topic-describe" -> "topic describe team-0";
                case "group-list" -> "group list";
                case "group-describe" -> "group describe --all";
                default -> "export --url URL";
            };
            compare(workload, size, ours + " -b BROKER", "", workload.equals("topic-describe") ? 1 : count);
        }
    }

    private void compare(String workload, String size, String ours, String kcat, int lines) throws IOException {
        String peers = peer.equals(Shell.KCAT) ? kcat : ours;
        for (int round = 1; round <= run.rounds(3); round++) {
            shell.time(run.recorder(Run.OTTLA, workload), size, shell.line(Run.OTTLA, ours), lines);
            if (!peers.isEmpty()) {
                shell.time(run.recorder(peer, workload), size, shell.line(peer, peers), lines);
            }
        }
    }

    private Path ottla(String words) throws IOException {
        return shell.output(shell.line(Run.OTTLA, words));
    }
}
