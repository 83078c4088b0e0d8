package io.ottla.mirror.flow;

import akka.Done;
import akka.actor.typed.ActorSystem;
import akka.stream.javadsl.Source;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.utils.Utils;

/** The stream from source to target. The reader fills the next transaction while the writer commits the current one. */
final class CopyStream implements AutoCloseable {
    private static final String BLOCKING = "akka.actor.default-blocking-io-dispatcher";
    private static final long TRANSACTION_BYTES = 16L << 20;
    private static final Duration TRANSACTION_SPACING = Duration.ofMillis(20);
    private static final int DRAIN_SECONDS = 5;

    private final List<AutoCloseable> resources = new ArrayList<>();
    private CompletableFuture<Done> done = CompletableFuture.completedFuture(Done.getInstance());
    private volatile boolean stopping;

    private CopyStream() {}

    static CopyStream start(CopyPlan plan, ActorSystem<?> system) {
        CopyStream stream = new CopyStream();
        try {
            stream.run(plan, system);
            return stream;
        } catch (RuntimeException e) {
            stream.close();
            throw e;
        }
    }

    private void run(CopyPlan plan, ActorSystem<?> system) {
        FlowSettings settings = plan.flow().settings();
        Conversion conversion = owned(new Conversion(settings));
        Cluster source = owned(new Cluster(settings, settings.source, "copy"));
        Cluster target = owned(new Cluster(settings, settings.target, "copy"));
        // The writer fences its predecessors. Only then is the progress final.
        TargetWriter writer = new TargetWriter(plan, source, target, conversion);
        SourceReader reader = owned(new SourceReader(plan, source, StartOffsets.find(plan, source, target, writer)));
        int rate = settings.number("ottla.bytes.per.second", 0);
        var chunks = Source.repeat(reader)
                .takeWhile(unused -> !stopping && !plan.topicIds().isEmpty())
                .map(open -> open.poll(rate > 0 ? rate : Integer.MAX_VALUE))
                .async(BLOCKING, 1)
                .<SourceReader.Chunk>mapConcat(polled -> polled);
        if (rate > 0) {
            chunks = chunks.throttle(rate, Duration.ofSeconds(1), SourceReader.Chunk::bytes);
        }
        done = chunks.<List<SourceReader.Chunk>>batchWeighted(
                        TRANSACTION_BYTES,
                        chunk -> (long) chunk.bytes(),
                        chunk -> new ArrayList<>(List.of(chunk)),
                        (batch, chunk) -> {
                            batch.add(chunk);
                            return batch;
                        })
                .throttle(1, TRANSACTION_SPACING)
                .map(writer::prepare)
                .async(BLOCKING, 1)
                .map(batch -> {
                    writer.write(batch);
                    return Done.getInstance();
                })
                .async(BLOCKING, 1)
                .run(system)
                .toCompletableFuture();
    }

    private <T extends AutoCloseable> T owned(T resource) {
        resources.add(0, resource);
        return resource;
    }

    /** Whether the stream needs a new plan. Any other failure is thrown. */
    boolean hasEnded() {
        try {
            done.getNow(Done.getInstance());
            return false;
        } catch (CompletionException e) {
            if (e.getCause() instanceof CopyPlan.Outdated) {
                return true;
            }
            throw e;
        }
    }

    /** Commits what was read, if the target takes it in time. The next stream reads the rest again. */
    @Override
    public void close() {
        stopping = true;
        done.exceptionally(failure -> Done.getInstance())
                .completeOnTimeout(Done.getInstance(), DRAIN_SECONDS, TimeUnit.SECONDS)
                .join();
        resources.forEach(resource -> Utils.closeQuietly(resource, "a part of a flow"));
    }
}
