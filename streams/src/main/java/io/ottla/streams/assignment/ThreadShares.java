package io.ottla.streams.assignment;

import io.ottla.streams.assignment.StickyAssignment.Member;
import io.ottla.streams.assignment.StickyAssignment.Share;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.apache.kafka.streams.processor.TaskId;

/** Spreads the tasks of a process over its threads. A task stays on its thread if it can, because a move closes its stores. */
public final class ThreadShares {
    private final Map<String, Share> shares = new TreeMap<>();
    private final List<Member> threads;

    private ThreadShares(List<Member> threads) {
        this.threads = threads;
    }

    /** The shares of the threads, by their ids. No thread has two active tasks more than another. */
    public static Map<String, Share> of(List<Member> threads, Share process) {
        var run = new ThreadShares(threads);
        run.spread(process.active(), Share::active, share -> share.active().size());
        // A warm-up belongs on the thread that will run its task.
        run.spread(
                process.warmup(),
                Share::warmup,
                share -> share.active().size() + share.warmup().size());
        run.shares.values().forEach(share -> share.standby().addAll(share.warmup()));
        Set<TaskId> standby = new TreeSet<>(process.standby());
        standby.removeAll(process.warmup());
        run.spread(
                standby,
                Share::standby,
                share -> share.active().size() + share.standby().size());
        return run.shares;
    }

    private Share share(Member thread) {
        return shares.computeIfAbsent(thread.id(), id -> new Share());
    }

    /** The least loaded thread takes the next task: one of its own, or else one that nobody has open, or else one of the fullest thread. */
    private void spread(Set<TaskId> tasks, Function<Share, Set<TaskId>> kind, ToIntFunction<Share> load) {
        threads.forEach(this::share);
        Map<String, List<TaskId>> held = new HashMap<>();
        tasks.stream()
                .sorted()
                .forEach(task -> held.computeIfAbsent(holder(task), id -> new ArrayList<>())
                        .add(task));
        Function<String, List<TaskId>> left = id -> held.getOrDefault(id, List.of());
        for (int i = 0; i < tasks.size(); i++) {
            Member next = Collections.min(
                    threads,
                    Comparator.<Member>comparingInt(thread -> load.applyAsInt(share(thread)))
                            .thenComparing(thread -> left.apply(thread.id()).isEmpty()));
            List<TaskId> source = Stream.of(left.apply(next.id()), left.apply(""))
                    .filter(own -> !own.isEmpty())
                    .findFirst()
                    .orElseGet(() -> Collections.max(held.values(), Comparator.comparingInt(List::size)));
            kind.apply(share(next)).add(source.remove(0));
        }
    }

    /** The id of the thread that has the task open, or an empty text. */
    private String holder(TaskId task) {
        return threads.stream()
                .filter(thread ->
                        thread.active().contains(task) || thread.standby().contains(task))
                .map(Member::id)
                .findFirst()
                .orElse("");
    }
}
