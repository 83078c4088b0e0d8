package io.ottla.admin.group;

import io.ottla.admin.Partitions;
import io.ottla.clients.ClusterClients;
import io.ottla.clients.read.RecordReader;
import io.ottla.limits.conventions.KeyWaits;
import io.ottla.limits.conventions.Letter;
import io.ottla.limits.conventions.LetterCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Gives a queue's dead letters back to that queue, or dismisses them. A run that has failed halfway can be repeated. For one thread. */
public final class Redrive {
    /** The most letters that a report lists. */
    public static final int MAX_LISTED = 20;

    private static final int MAX_PENDING = 10_000;
    /** A job is finished a moment after its letter is written. */
    private static final int UNFINISHED_RETRIES = 5;

    /** A failover writes a letter again at most so many letters later. */
    private static final int REPEATS_WITHIN = 50_000;

    private final OpenLetters letters;
    private final RecordReader jobs;
    private final Admin admin;
    private final LetterCalls calls;
    private final Order order;
    private final Map<TopicPartition, Long> logStarts;
    private final Map<TopicPartition, List<Pending>> pending = new HashMap<>();
    private final Set<TopicPartition> full = new HashSet<>();
    private final SequencedSet<String> lastChosen = new LinkedHashSet<>();
    private final List<Listed> listed = new ArrayList<>();
    private final Map<Obstacle, Long> left = new EnumMap<>(Obstacle.class);
    private int unfinishedRetries = UNFINISHED_RETRIES;
    private int pendingCalls;
    private long seen;
    private long open;
    private long chosen;
    private long done;
    private long newestMs = -1;

    /**
     * What is to be done.
     *
     * @param execute false for the plan
     * @param patience how long a partition that has no room for more jobs may finish none
     * @param limit after this time, the run leaves the further letters as they are
     */
    public record Order(
            String group,
            LetterChoice choice,
            boolean dismiss,
            boolean execute,
            Duration patience,
            Optional<Duration> limit) {}

    /** A chosen letter. Its key is null without one. */
    public record Listed(
            String job, long timestamp, @Nullable String key, String reason) {}

    /**
     * What a run has found and done.
     *
     * @param open the letters that were neither redriven nor dismissed at its start
     * @param done the chosen ones that are handled now; for a plan, that can be
     * @param newestTimestamp of the chosen letters; null without one
     * @param letters the first chosen ones
     * @param warnings why letters are left, a sentence for each cause
     */
    public record Report(
            long open,
            long chosen,
            long done,
            @Nullable Long newestTimestamp,
            List<Listed> letters,
            List<String> warnings) {}

    /** With a {@code digest}, the call holds only if the topic has that job at its offset. */
    private record Pending(LetterCall call, boolean counts, Optional<String> digest) {}

    private enum Obstacle {
        EARLIER_TOPIC(
                "the topic was made anew or restored since, and is not known to have their jobs. Dismiss them, or send them back with 'ottla produce --send-back'"),
        GONE("neither the topic nor the letter has the job. Dismiss them"),
        UNFINISHED("the queue has not finished their jobs, as after a reset. Dismiss them, or try again later"),
        NO_ROOM("their partition has 10,000 redriven jobs unfinished. Start workers, and run this again"),
        TOO_MANY_GAPS("too many letters before them are left. Redrive or dismiss the oldest ones first");

        private final String words;

        Obstacle(String words) {
            this.words = words;
        }
    }

    private Redrive(OpenLetters letters, RecordReader jobs, LetterCalls calls, Admin admin, Order order) {
        this.jobs = jobs;
        this.admin = admin;
        this.letters = letters;
        this.calls = calls;
        this.order = order;
        this.logStarts = Partitions.offsets(admin, List.copyOf(letters.partitions()), OffsetSpec.earliest());
    }

    /**
     * Plans or carries out the order. Blocks.
     *
     * @throws KafkaException if the cluster refuses, or does not answer
     */
    public static Report run(ClusterClients clients, String clientId, Admin admin, Order order) {
        long beganNs = System.nanoTime();
        OpenLetters letters = new OpenLetters(clients, clientId, admin, order.group());
        try (LetterCalls calls = new LetterCalls(clients.connections(clientId), admin, order.group());
                RecordReader jobs = StoredRange.reader(clients, clientId)) {
            Redrive run = new Redrive(letters, jobs, calls, admin, order);
            boolean whole = letters.visit(letter -> {
                run.take(letter);
                return order.limit()
                        .map(limit -> System.nanoTime() - beganNs < limit.toNanos())
                        .orElse(true);
            });
            run.flush();
            return run.report(whole);
        }
    }

    private void take(OpenLetters.Open found) {
        Letter letter = found.letter();
        seen++;
        if (!order.choice().has(letter)) {
            open++;
            return;
        }
        if (isRepeated(letter)) {
            call(found, LetterCall.Kind.DISMISS, false, Optional.empty());
            return;
        }
        open++;
        chosen++;
        newestMs = Math.max(newestMs, letter.record().timestamp());
        if (listed.size() < MAX_LISTED) {
            byte[] key = letter.key();
            listed.add(new Listed(
                    LetterChoice.nameOf(letter),
                    letter.record().timestamp(),
                    key == null ? null : KeyWaits.name(key),
                    LetterChoice.reasonOf(letter)));
        }
        boolean inLog = letter.job() >= logStarts.getOrDefault(letter.partition(), 0L);
        if (order.dismiss()) {
            call(found, LetterCall.Kind.DISMISS, true, Optional.empty());
        } else if (letter.hasCopy()) {
            boolean compares = inLog && !found.current();
            call(
                    found,
                    LetterCall.Kind.REDRIVE_COPY,
                    true,
                    compares ? Optional.of(SameJobs.digest(letter)) : Optional.empty());
        } else if (!inLog) {
            leave(Obstacle.GONE);
        } else if (found.current()) {
            call(found, LetterCall.Kind.REDRIVE, true, Optional.empty());
        } else {
            leave(Obstacle.EARLIER_TOPIC);
        }
    }

    /** Only chosen letters stand for each other. Otherwise dismissing a job's old letter would also end its new one. */
    private boolean isRepeated(Letter letter) {
        boolean repeated = !lastChosen.add(letter.header("topic.id") + LetterChoice.nameOf(letter));
        if (lastChosen.size() > REPEATS_WITHIN) {
            lastChosen.removeFirst();
        }
        return repeated;
    }

    private void leave(Obstacle obstacle) {
        left.merge(obstacle, 1L, Long::sum);
    }

    private void call(OpenLetters.Open found, LetterCall.Kind kind, boolean counts, Optional<String> digest) {
        var call = new LetterCall(found.source(), found.range(), found.letter().job(), kind);
        pending.computeIfAbsent(found.letter().partition(), _ -> new ArrayList<>())
                .add(new Pending(call, counts, digest));
        if (++pendingCalls >= MAX_PENDING) {
            flush();
        }
    }

    private void flush() {
        pending.forEach((partition, all) -> {
            List<Pending> valid = withoutOtherJobs(partition, all);
            if (order.execute()) {
                valid.stream()
                        .gather(Gatherers.windowFixed(LetterCall.MAX_CALLS))
                        .forEach(some -> settle(partition, some));
            } else {
                done += valid.stream().filter(Pending::counts).count();
            }
        });
        pending.clear();
        pendingCalls = 0;
    }

    private List<Pending> withoutOtherJobs(TopicPartition partition, List<Pending> all) {
        Map<Long, String> stored = SameJobs.digests(
                jobs,
                admin,
                partition,
                all.stream()
                        .filter(one -> one.digest().isPresent())
                        .map(one -> one.call().job())
                        .collect(Collectors.toCollection(TreeSet::new)));
        List<Pending> valid = new ArrayList<>();
        for (Pending one : all) {
            if (one.digest().isEmpty()
                    || one.digest().get().equals(stored.get(one.call().job()))) {
                valid.add(one);
            } else {
                leave(Obstacle.EARLIER_TOPIC);
            }
        }
        return valid;
    }

    /** Repeats the calls that may pass later, while the partition's workers make room. */
    private void settle(TopicPartition partition, List<Pending> some) {
        if (full.contains(partition)) {
            // The workers may have made room since, but these jobs would overtake the ones that were left.
            some.stream().filter(Pending::counts).forEach(_ -> leave(Obstacle.NO_ROOM));
            return;
        }
        long movedNs = System.nanoTime();
        for (List<Pending> rest = some; !rest.isEmpty(); ) {
            List<LetterCall.Answer> answers = calls.send(
                    new TopicIdPartition(letters.topicId(partition.topic()), partition),
                    rest.stream().map(Pending::call).toList());
            if (answers.contains(LetterCall.Answer.DONE)) {
                movedNs = System.nanoTime();
            }
            if (answers.contains(LetterCall.Answer.NO_ROOM)
                    && System.nanoTime() - movedNs >= order.patience().toNanos()) {
                full.add(partition);
            }
            boolean retriesUnfinished = answers.contains(LetterCall.Answer.UNFINISHED) && unfinishedRetries-- > 0;
            List<Pending> again = new ArrayList<>();
            for (int i = 0; i < rest.size(); i++) {
                LetterCall.Answer answer = answers.get(i);
                if (answer == LetterCall.Answer.NO_ROOM
                        ? !full.contains(partition)
                        : answer == LetterCall.Answer.UNFINISHED && retriesUnfinished) {
                    again.add(rest.get(i));
                } else if (rest.get(i).counts()) {
                    count(answer);
                }
            }
            rest = again;
            if (!rest.isEmpty()) {
                LetterCalls.pause();
            }
        }
    }

    private void count(LetterCall.Answer answer) {
        switch (answer) {
            case DONE, HANDLED_BEFORE -> done++;
            case UNFINISHED -> leave(Obstacle.UNFINISHED);
            case GONE -> leave(Obstacle.GONE);
            case NO_ROOM -> leave(Obstacle.NO_ROOM);
            case TOO_MANY_GAPS -> leave(Obstacle.TOO_MANY_GAPS);
        }
    }

    private Report report(boolean whole) {
        List<String> warnings = new ArrayList<>();
        left.forEach((obstacle, count) -> warnings.add(count + " of the chosen letters stay: " + obstacle.words + "."));
        if (!whole) {
            warnings.add("The time has not sufficed for all letters. Run this again, or use 'ottla group redrive'.");
        } else if (letters.counted() > seen && letters.mayBeHidden()) {
            warnings.add("The nodes count " + (letters.counted() - seen)
                    + " more open letters. They may be in a topic that you may not read.");
        }
        return new Report(open, chosen, done, newestMs < 0 ? null : newestMs, List.copyOf(listed), warnings);
    }
}
