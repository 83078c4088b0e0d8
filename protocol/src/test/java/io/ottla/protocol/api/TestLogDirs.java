package io.ottla.protocol.api;

import io.ottla.actors.LogDirs;
import io.ottla.actors.checking.LogChecks;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/** Log directories that a test describes; all of them read on {@code reads}. */
public record TestLogDirs(
        List<Description> describe,
        Function<Map<TopicPartition, String>, Map<TopicPartition, Errors>> moves,
        Executor reads,
        LogChecks checks)
        implements LogDirs {
    public TestLogDirs(Executor reads) {
        this(List.of(), wanted -> Map.of(), reads, new LogChecks());
    }

    @Override
    public boolean allHang() {
        return false;
    }

    @Override
    public boolean allStalled() {
        return false;
    }

    @Override
    public Executor reads(Path directory) {
        return reads;
    }

    @Override
    public CompletionStage<Map<TopicPartition, Errors>> move(Map<TopicPartition, String> wanted) {
        return CompletableFuture.completedFuture(moves.apply(wanted));
    }
}
