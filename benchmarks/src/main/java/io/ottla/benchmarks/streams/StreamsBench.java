package io.ottla.benchmarks.streams;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * Runs each workload on both libraries and prints a Markdown table. Arguments: bootstrap.servers, a folder for state, workloads,
 * records, MiB of state, Ottla's class path, Kafka's class path.
 */
public record StreamsBench(String bootstrap, String folder, long records, long stateMib, Admin admin, Load load) {
    private record Figure(String name, double value, String aim) {}

    public static void main(String[] arguments) throws Exception {
        try (Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", arguments[0]));
                Load load = new Load(arguments[0])) {
            new StreamsBench(
                            arguments[0],
                            arguments[1],
                            Long.parseLong(arguments[3]),
                            Long.parseLong(arguments[4]),
                            admin,
                            load)
                    .compare(List.of(arguments[2].split(",")), arguments[5], arguments[6]);
        }
    }

    private void compare(List<String> workloads, String ottlaClassPath, String kafkaClassPath) throws Exception {
        if (!workloads.equals(List.of("failover"))) {
            long nowMs = System.currentTimeMillis();
            load.fill(create("table"), Load.KEYS, Load.KEYS, nowMs - records);
            load.fill(create("input"), records, Load.KEYS, nowMs);
        }
        System.out.println("| Workload | Figure | Ottla | Kafka Streams | Ratio | Aim |\n|---|---|--:|--:|--:|---|");
        for (String workload : workloads) {
            List<Figure> ours = measure(workload, "ottla-" + workload, ottlaClassPath);
            List<Figure> theirs = measure(workload, "kafka-" + workload, kafkaClassPath);
            for (int i = 0; i < ours.size(); i++) {
                Figure figure = ours.get(i);
                double other = theirs.get(i).value();
                System.out.printf(
                        Locale.ROOT,
                        "| %s | %s | %,.1f | %,.1f | %.2f | %s |%n",
                        workload,
                        figure.name(),
                        figure.value(),
                        other,
                        figure.value() / other,
                        figure.aim());
            }
        }
    }

    private List<Figure> measure(String workload, String id, String classPath) throws Exception {
        String output = create(id + "-out");
        List<Figure> figures =
                workload.equals("failover") ? failover(id, classPath, output) : speed(workload, id, classPath, output);
        for (Figure figure : figures) {
            System.err.printf(Locale.ROOT, "%s: %s: %,.1f%n", id, figure.name(), figure.value());
        }
        admin.deleteTopics(admin.listTopics().names().get().stream()
                        .filter(topic -> topic.startsWith(id))
                        .toList())
                .all()
                .get();
        return figures;
    }

    private List<Figure> speed(String workload, String id, String classPath, String output) throws Exception {
        try (var application =
                ApplicationProcess.start(classPath, workload, id, bootstrap, folder, Long.toString(records))) {
            String[] speed = application.readLine().split(" ");
            return List.of(
                    new Figure("Records/s", Double.parseDouble(speed[0]), ">= 1.5"),
                    new Figure("CPU s per million records", Double.parseDouble(speed[1]), "<= 0.6"),
                    new Figure("Peak resident MiB", application.peakMemoryMib(), "<= 0.5"),
                    new Figure("p99 ms", load.p99Ms("input", output), "<= 0.7"));
        }
    }

    private List<Figure> failover(String id, String classPath, String output) throws Exception {
        String input = create(id + "-in");
        try (var survivor = ApplicationProcess.start(classPath, "failover", id, bootstrap, folder + "/survivor", "0");
                var victim = ApplicationProcess.start(classPath, "failover", id, bootstrap, folder + "/victim", "0")) {
            Phases phases = new Phases(id, 90 + stateMib / 10);
            Phases.Step bothReady = () -> {
                victim.awaitReady();
                survivor.awaitReady();
            };
            long keys = stateMib * 1024;
            phases.run("starting", bothReady);
            phases.run("writing the input", () -> load.fill(input, keys, keys, System.currentTimeMillis()));
            phases.run("processing", () -> load.awaitRecords(output, keys));
            phases.run("standby catch-up", bothReady);
            List<Figure> figures = new ArrayList<>();
            phases.run("failover", () -> {
                double gap = load.longestGapSeconds(input, output, victim::close);
                figures.add(new Figure("Longest gap in s, " + stateMib + " MiB of state", gap, "<= 0.2"));
            });
            return figures;
        }
    }

    private String create(String topic) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, Load.PARTITIONS, (short) 1)))
                .all()
                .get();
        return topic;
    }
}
