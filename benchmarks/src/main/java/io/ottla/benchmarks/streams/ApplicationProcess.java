package io.ottla.benchmarks.streams;

import io.ottla.benchmarks.rig.Child;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/** One {@link Application} in a JVM of its own, which can run one instance after another. */
record ApplicationProcess(String product, Child process) implements AutoCloseable {

    /** Starts an instance with this application id. */
    void start(String id) throws IOException {
        ask("start " + id);
    }

    /** Measures the instance on a backlog until the limit, or until it has restored that many records. */
    Map<String, Double> measure(long records, Duration limit) throws IOException {
        return metrics("measure " + records + " " + limit.toMillis());
    }

    /** Measures the instance between two counts of the records that it has taken. */
    Map<String, Double> measureBetween(long from, long to) throws IOException {
        return metrics("between " + from + " " + to);
    }

    private Map<String, Double> metrics(String command) throws IOException {
        Map<String, Double> metrics = new LinkedHashMap<>();
        for (String metric : ask(command).split(" ")) {
            String[] parts = metric.split("=");
            metrics.put(parts[0], Double.parseDouble(parts[1]));
        }
        return metrics;
    }

    /** Waits until the instance has taken so many records of its input. */
    void awaitRecords(long records) throws IOException {
        ask("await " + records);
    }

    /** Closes the instance and deletes its state. The JVM stays. */
    void stop() throws IOException {
        ask("close");
    }

    /** Waits until the instance is ready for a failover. Prints the reason for waiting about every 5 s. */
    void awaitReady() throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            String readiness = ask("readiness");
            if (readiness.equals(Application.READY)) {
                return;
            }
            if (attempt % 20 == 0) {
                System.err.println("  waiting for process " + process.pid() + ": " + readiness);
            }
            Thread.sleep(250);
        }
    }

    private String ask(String command) throws IOException {
        process.writeLine(command);
        return process.readLine();
    }

    /** Sends SIGKILL. */
    @Override
    public void close() {
        process.kill();
    }
}
