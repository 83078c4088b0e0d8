package io.ottla.mirror.flow;

import akka.Done;
import akka.actor.typed.ActorSystem;
import akka.stream.KillSwitches;
import akka.stream.SharedKillSwitch;
import akka.stream.javadsl.Source;
import io.ottla.mirror.flow.progress.CopyEnd;
import io.ottla.mirror.flow.settings.FlowSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;

/** The stream from source to target. The reader fills the next transaction while the writer commits the current one. */
final class CopyStream implements AutoCloseable {
    private static final String BLOCKING = "akka.actor.default-blocking-io-dispatcher";
    private static final long TRANSACTION_BYTES = 16L << 20;
    private static final Duration TRANSACTION_SPACING = Duration.ofMillis(20);
    private static final Duration IDLE_TICK = Duration.ofSeconds(1);
    private static final int DRAIN_SECONDS = 10;

    private final List<AutoCloseable> resources = new ArrayList<>();
    private final SharedKillSwitch stop = KillSwitches.shared("stop");
    private final TargetWriter writer;
    private final CompletableFuture<Done> done;

    /** Starts the stream. */
    CopyStream(CopyPlan plan, ActorSystem<?> system) {
        try {
            FlowSettings settings = plan.flow().rules().settings;
            Conversion conversion = owned(new Conversion(settings));
            Cluster source = owned(new Cluster(settings, settings.source, "copy"));
            Cluster target = owned(new Cluster(settings, settings.target, "copy"));
            writer = new TargetWriter(plan, source, target, conversion);
            done = run(plan, owned(new SourceReader(plan, source, writer.startOffsets())), system);
        } catch (RuntimeException e) {
            closeResources();
            throw e;
        }
    }

    private CompletableFuture<Done> run(CopyPlan plan, SourceReader reader, ActorSystem<?> system) {
        FlowSettings settings = plan.flow().settings();
        int rate = settings.number("ottla.bytes.per.second", 0);
        var chunks = Source.repeat(reader)
                .takeWhile(_ -> !plan.topicIds().isEmpty())
                .map(open -> {
                    plan.flow().usePlugins();
                    return open.poll(rate > 0 ? rate : Integer.MAX_VALUE);
                })
                .async(BLOCKING, 1)
                .<SourceReader.Chunk>mapConcat(polled -> polled);
        if (rate > 0) {
            chunks = chunks.throttle(rate, Duration.ofSeconds(1), SourceReader.Chunk::bytes);
        }
        return chunks.<List<SourceReader.Chunk>>batchWeighted(
                        TRANSACTION_BYTES,
                        chunk -> (long) chunk.bytes(),
                        chunk -> new ArrayList<>(List.of(chunk)),
                        (batch, chunk) -> {
                            batch.add(chunk);
                            return batch;
                        })
                .throttle(1, TRANSACTION_SPACING)
                .keepAlive(IDLE_TICK, List::of)
                .map(writer::prepare)
                .via(stop.flow())
                .async(BLOCKING, 1)
                .fold(Done.getInstance(), (_, batch) -> {
                    plan.flow().usePlugins();
                    writer.write(batch);
                    return Done.getInstance();
                })
                .map(ended -> {
                    writer.storeProgress();
                    return ended;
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

    boolean hasCopied() {
        return writer.hasCopied();
    }

    /** What each copy has committed, by source partition. */
    Map<TopicPartition, CopyEnd> copyEnds() {
        return writer.copyEnds();
    }

    /** Ends the open transaction and stores the progress records, if the target takes them in time. The next stream reads the rest again. */
    @Override
    public void close() {
        writer.stop();
        stop.shutdown();
        done.exceptionally(failure -> Done.getInstance())
                .completeOnTimeout(Done.getInstance(), DRAIN_SECONDS, TimeUnit.SECONDS)
                .join();
        closeResources();
    }

    private void closeResources() {
        resources.forEach(resource -> Utils.closeQuietly(resource, "a part of a flow"));
    }
}
