package io.ottla.benchmarks.broker;

import io.ottla.benchmarks.rig.Child;
import io.ottla.benchmarks.rig.Run;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The process of {@code benchmarks/keyed.c}. */
public final class KeyedClient implements AutoCloseable {
    /** The latencies are from when a record was due until the consumer had it. */
    public record Sample(long records, double medianMs, double p99Ms) {}

    private final Child process;

    KeyedClient(Run run, Path program, String bootstrap, String topic) throws IOException {
        this(run, program, bootstrap, topic, 6, 1);
    }

    public KeyedClient(Run run, Path program, String bootstrap, String topic, int producers, int consumers)
            throws IOException {
        List<String> command =
                List.of(program.toString(), bootstrap, topic, String.valueOf(producers), String.valueOf(consumers));
        process = Child.converse(run.log("keyed-client"), Map.of(), command);
    }

    public static Path compile(Run run) throws IOException {
        Path program = run.work("client").resolve("keyed");
        String source = Run.CHECKOUT.resolve("benchmarks/keyed.c").toString();
        Child.complete(run.log("cc"), "cc", "-O2", "-o", program.toString(), source, "-lrdkafka", "-lpthread");
        return program;
    }

    /** Writes records at a fixed rate, and returns when all have been read. */
    public Sample run(long recordsPerSecond, Duration length) throws IOException {
        process.writeLine(recordsPerSecond + " " + length.toMillis() / 1e3);
        String[] fields = process.readLine().split(" ", -1);
        return new Sample(Long.parseLong(fields[0]), Double.parseDouble(fields[1]), Double.parseDouble(fields[2]));
    }

    long pid() {
        return process.pid();
    }

    @Override
    public void close() {
        process.close();
    }
}
