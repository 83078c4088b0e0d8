package io.ottla.parts;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Where the parts of a node say what is wrong with their work. The console and {@code cluster health} show it. Thread-safe. */
public final class NodeTroubles implements AutoCloseable {
    /** How long a source may take. */
    public static final long TIMEOUT_MS = 3_000;

    private static final int MAX_OF_A_SOURCE = 1_000;

    private final Map<String, Supplier<CompletionStage<List<Trouble>>>> sources = new ConcurrentSkipListMap<>();

    /** Has no sources yet. */
    public NodeTroubles() {}

    /** The node's instance. */
    public static NodeTroubles of(PartContext node) {
        return node.shared(NodeTroubles.class, NodeTroubles::new);
    }

    /** Adds a source that reads only memory. The subject says what it knows about, such as "connectors". */
    public void add(String subject, Supplier<List<Trouble>> source) {
        addRemote(subject, () -> CompletableFuture.completedFuture(source.get()));
    }

    /** Adds a source that asks another process. It must not block. */
    public void addRemote(String subject, Supplier<CompletionStage<List<Trouble>>> source) {
        sources.put(subject, source);
    }

    /** Asks all sources. It never fails: a source that fails or is late is a trouble itself. */
    public CompletableFuture<List<Trouble>> collect() {
        CompletableFuture<List<Trouble>> all = CompletableFuture.completedFuture(List.of());
        for (var source : sources.entrySet()) {
            all = all.thenCombine(
                    ask(source.getKey(), source.getValue()),
                    (some, more) -> Stream.concat(some.stream(), bounded(source.getKey(), more))
                            .toList());
        }
        return all;
    }

    private static Stream<Trouble> bounded(String subject, List<Trouble> troubles) {
        int more = troubles.size() - MAX_OF_A_SOURCE;
        return more <= 0
                ? troubles.stream()
                : Stream.concat(
                        troubles.stream().limit(MAX_OF_A_SOURCE),
                        unknown(subject, more + " more have problems, and are not named").stream());
    }

    private static CompletableFuture<List<Trouble>> ask(
            String subject, Supplier<CompletionStage<List<Trouble>>> source) {
        return CompletableFuture.completedFuture(source)
                .thenCompose(Supplier::get)
                .exceptionally(failure -> unknown(
                        subject,
                        String.valueOf(Objects.requireNonNullElse(failure.getCause(), failure)
                                .getMessage())))
                .completeOnTimeout(
                        unknown(subject, "no answer within " + TIMEOUT_MS + " ms"), TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    private static List<Trouble> unknown(String subject, String reason) {
        return List.of(new Trouble(Trouble.UNKNOWN, subject, reason));
    }

    @Override
    public void close() {
        sources.clear();
    }
}
