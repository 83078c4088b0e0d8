package io.ottla.coordinators.delivery;

import akka.actor.typed.DispatcherSelector;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.node.extension.OutboundContext;
import io.ottla.actors.time.Uptime;
import io.ottla.coordinators.delivery.state.DeliveryRules;
import io.ottla.coordinators.delivery.state.QueueFigures;
import io.ottla.coordinators.share.LetterChunk;
import io.ottla.limits.conventions.HandledLetters;
import io.ottla.limits.conventions.HandledLetters.Source;
import io.ottla.limits.conventions.LetterTopic;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Counts the dead letters of queues that are neither redriven nor dismissed. It reads each letter once, and all of a queue's again after
 * some were handled or deleted. Thread-safe.
 */
public final class LetterDepths {
    /** Whoever has waited so long gets the last whole count. The reading goes on. */
    private static final long PATIENCE_MS = 1_000;

    private static final long KEPT_MS = 600_000;
    private static final int MAX_COUNTS = 10_000;

    private final OutboundContext node;
    private final LetterLog log;
    private final Function<String, DeliveryRules> rules;
    private final Executor executor;
    /** The one that was asked for last is the last. */
    private final SequencedMap<Key, Count> counts = new LinkedHashMap<>();

    private record Key(String group, String topic, Source source) {}

    /** How many letters of each partition are open from {@code logStart} to {@code next}, given the handled ones. */
    private record Progress(Map<Integer, HandledLetters> handled, long logStart, long next, Map<Integer, Long> open) {}

    /** Guarded by the {@link LetterDepths}. */
    private static final class Count {
        Progress whole = new Progress(Map.of(), 0, 0, Map.of());
        CompletableFuture<Progress> reading = CompletableFuture.completedFuture(whole);
        long askedMs;
    }

    LetterDepths(OutboundContext node, LetterLog log, Function<String, DeliveryRules> rules) {
        this.node = node;
        this.log = log;
        this.rules = rules;
        this.executor = node.system().dispatchers().lookup(DispatcherSelector.fromConfig(SharePartitions.DISPATCHER));
    }

    /** The partitions that may have letters of a group's topic: those of the nodes' own topic, and of the one that the group names. */
    public List<Source> sources(String group, String topic) {
        MetadataImage image = node.metadata().image();
        return Stream.of(
                        new LetterTopic(group, topic).name(),
                        rules.apply(group).letters().named())
                .distinct()
                .filter(name -> !name.equals(topic))
                .flatMap(name -> image.topics().topic(name).stream())
                .flatMap(letters -> letters.partitions().stream().map(one -> new Source(letters.id(), one.partition())))
                .toList();
    }

    /**
     * The open letters of each of these partitions of a group's topic. A partition is missing while its count is unknown.
     *
     * @param figures by partition
     */
    public CompletionStage<Map<Integer, Long>> of(String group, String topic, Map<Integer, QueueFigures> figures) {
        Map<Integer, HandledLetters> handled = figures.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, one -> one.getValue().handled()));
        Map<Integer, Long> none = handled.keySet().stream().collect(Collectors.toMap(number -> number, _ -> 0L));
        CompletionStage<Map<Integer, Long>> sums = CompletableFuture.completedFuture(none);
        for (Source source : sources(group, topic)) {
            sums = sums.thenCombine(count(new Key(group, topic, source), handled), (sum, more) -> {
                sum.keySet().retainAll(more.handled().keySet());
                sum.replaceAll((number, open) -> open + more.open().getOrDefault(number, 0L));
                return sum;
            });
        }
        return sums;
    }

    private synchronized CompletionStage<Progress> count(Key key, Map<Integer, HandledLetters> handled) {
        long nowMs = Uptime.ms();
        Count count = Objects.requireNonNullElseGet(counts.remove(key), Count::new);
        while (!counts.isEmpty()
                && (counts.size() >= MAX_COUNTS || nowMs - counts.firstEntry().getValue().askedMs > KEPT_MS)) {
            counts.pollFirstEntry();
        }
        count.askedMs = nowMs;
        counts.put(key, count);
        if (count.reading.isDone()) {
            boolean holds = count.whole.handled().entrySet().containsAll(handled.entrySet());
            count.reading = new CompletableFuture<>();
            read(key, count, holds ? count.whole : anew(key, handled, 0), Long.MAX_VALUE);
        }
        return count.reading.copy().completeOnTimeout(count.whole, PATIENCE_MS, TimeUnit.MILLISECONDS);
    }

    private static Progress anew(Key key, Map<Integer, HandledLetters> handled, long logStart) {
        long first = handled.values().stream()
                .mapToLong(one -> one.firstOpen(key.source()))
                .min()
                .orElse(0);
        return new Progress(handled, logStart, Math.max(first, logStart), Map.of());
    }

    /** Reads up to the end that the first chunk names, so that it ends while letters keep coming. */
    private void read(Key key, Count count, Progress before, long until) {
        var _ = log.read(key.source(), before.next())
                .thenAcceptAsync(
                        chunk -> {
                            long end = Math.min(until, chunk.end());
                            boolean cut = chunk.logStart() != before.logStart()
                                    && !before.open().isEmpty();
                            Progress after =
                                    cut ? anew(key, before.handled(), chunk.logStart()) : add(key, before, chunk);
                            if (after.next() < end) {
                                read(key, count, after, end);
                            } else {
                                finish(count, Optional.of(after));
                            }
                        },
                        executor)
                .exceptionally(_ -> {
                    finish(count, Optional.empty());
                    return null;
                });
    }

    private static Progress add(Key key, Progress before, LetterChunk chunk) {
        Map<Integer, Long> open = new HashMap<>(before.open());
        long next = chunk.visit(before.next(), letter -> {
            HandledLetters handled = before.handled().get(letter.partition().partition());
            if (handled != null
                    && letter.group().equals(key.group())
                    && letter.partition().topic().equals(key.topic())
                    && !handled.has(key.source(), letter.record().offset())) {
                open.merge(letter.partition().partition(), 1L, Long::sum);
            }
            return true;
        });
        return new Progress(before.handled(), chunk.logStart(), next, open);
    }

    private void finish(Count count, Optional<Progress> found) {
        CompletableFuture<Progress> reading;
        Progress whole;
        synchronized (this) {
            whole = found.orElse(count.whole);
            count.whole = whole;
            reading = count.reading;
        }
        reading.complete(whole);
    }
}
