package io.ottla.fuzz;

import com.sun.management.ThreadMXBean;
import io.ottla.actors.journal.JournalTarget;
import io.ottla.http.rest.v3.JsonStreamTarget;
import io.ottla.protocol.net.frames.FramesTarget;
import io.ottla.protocol.sasl.SaslTarget;
import io.ottla.protocol.tls.PemTarget;
import io.ottla.records.DecodersTarget;
import io.ottla.records.SamplesTarget;
import io.ottla.records.codec.AvroTarget;
import io.ottla.records.search.ConditionsTarget;
import io.ottla.schemas.SchemaType;
import io.ottla.schemas.protobuf.ProtoTarget;
import io.ottla.storage.BatchesTarget;
import io.ottla.storage.LogFilesTarget;
import io.ottla.tier.format.TierTarget;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** The targets by name, and the entry point that Jazzer calls. */
public final class Fuzzer {
    static final Map<String, Callable<FuzzTarget>> TARGETS = new TreeMap<>(Map.<String, Callable<FuzzTarget>>ofEntries(
            Map.entry("frames", FramesTarget::new),
            Map.entry("batches", BatchesTarget::new),
            Map.entry("sasl", SaslTarget::new),
            Map.entry("pem", PemTarget::new),
            Map.entry("proto", ProtoTarget::new),
            Map.entry("journal", JournalTarget::new),
            Map.entry("log", LogFilesTarget::new),
            Map.entry("tier", TierTarget::new),
            Map.entry("json", JsonStreamTarget::new),
            Map.entry("avro", AvroTarget::new),
            Map.entry("avro-data", () -> new DecodersTarget(SchemaType.AVRO)),
            Map.entry("proto-data", () -> new DecodersTarget(SchemaType.PROTOBUF)),
            Map.entry("jsonschema-data", () -> new DecodersTarget(SchemaType.JSON)),
            Map.entry("samples", SamplesTarget::new),
            Map.entry("conditions", ConditionsTarget::new)));

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static FuzzTarget fuzzed;

    private Fuzzer() {}

    /** With a folder and a target's name, or an empty one for all: writes their first inputs there, and prints NAME:HEAP_MIB for each. */
    public static void main(String[] arguments) throws Exception {
        String wanted = arguments[1];
        if (!wanted.isEmpty() && !TARGETS.containsKey(wanted)) {
            System.err.println("there is no target " + wanted + "; choose from " + TARGETS.keySet());
            System.exit(2);
        }
        for (String name : wanted.isEmpty() ? TARGETS.keySet() : Set.of(wanted)) {
            Path folder = Files.createDirectories(Path.of(arguments[0], name));
            FuzzTarget target = TARGETS.get(name).call();
            List<byte[]> inputs = new ArrayList<>(target.seeds());
            inputs.addAll(found(name).values());
            for (int index = 0; index < inputs.size(); index++) {
                Files.write(folder.resolve(Integer.toString(index)), inputs.get(index));
            }
            System.out.println(name + ":" + target.heapMib());
        }
    }

    /** Called by Jazzer once. It runs the seeds, so that instrumenting classes does not count as a slow input. */
    public static void fuzzerInitialize() throws Exception {
        fuzzed = TARGETS.get(System.getProperty("ottla.fuzz.target")).call();
        for (byte[] seed : fuzzed.seeds()) {
            fuzzed.accepts(seed);
        }
    }

    /** Called by Jazzer for each input. It counts the thread's CPU time, so that a busy machine makes no finding. */
    public static void fuzzerTestOneInput(byte[] input) throws Exception {
        // Instrumenting a class takes time too, so only a second run counts.
        for (int attempt = 1; ; attempt++) {
            long before = THREADS.getCurrentThreadCpuTime();
            run(fuzzed, input);
            Duration taken = Duration.ofNanos(THREADS.getCurrentThreadCpuTime() - before);
            if (taken.compareTo(fuzzed.maxCpuTime()) <= 0) {
                return;
            }
            if (attempt == 2) {
                throw new AssertionError("an input of " + input.length + " bytes takes " + taken.toMillis() + " ms");
            }
        }
    }

    /** Returns whether the input is accepted, and throws if it is a finding. */
    static boolean run(FuzzTarget target, byte[] input) throws Exception {
        // Loading classes allocates too, so only a second run counts.
        for (int attempt = 1; ; attempt++) {
            long before = THREADS.getCurrentThreadAllocatedBytes();
            boolean accepted = target.accepts(input);
            long allocated = THREADS.getCurrentThreadAllocatedBytes() - before;
            if (allocated <= target.maxAllocatedBytes()) {
                return accepted;
            }
            if (attempt == 2) {
                throw new AssertionError("an input of " + input.length + " bytes allocates " + allocated + " bytes");
            }
        }
    }

    /** The inputs that were findings once, by file name. */
    static Map<String, byte[]> found(String target) throws IOException {
        Map<String, byte[]> inputs = new TreeMap<>();
        Path folder = Path.of("found", target);
        if (Files.isDirectory(folder)) {
            try (Stream<Path> files = Files.list(folder)) {
                for (Path file : files.toList()) {
                    inputs.put(file.getFileName().toString(), Files.readAllBytes(file));
                }
            }
        }
        return inputs;
    }
}
