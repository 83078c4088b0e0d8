package io.ottla.admin.group;

import io.ottla.admin.Partitions;
import io.ottla.clients.ClusterClients;
import io.ottla.limits.conventions.KeyWaits;
import io.ottla.limits.conventions.Letter;
import io.ottla.limits.conventions.LetterCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

    private final OpenLetters letters;
    private final LetterCalls calls;
    private final Order order;
    private final Map<TopicPartition, Long> logStarts;
    private final Map<TopicPartition, List<Pending>> pending = new HashMap<>();
    private final Set<TopicPartition> full = new HashSet<>();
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

    private record Pending(LetterCall call, boolean counts) {}

    private enum Obstacle {
        EARLIER_TOPIC(
                "the topic was deleted and made anew since. Dismiss them, or send them back with 'ottla produce --send-back'"),
        GONE("neither the topic nor the letter has the job. Dismiss them"),
        UNFINISHED("the queue has not finished their jobs, as after a reset. Dismiss them, or try again later"),
        NO_ROOM("their partition has 10,000 redriven jobs unfinished. Start workers, and run this again"),
        TOO_MANY_GAPS("too many letters before them are left. Redrive or dismiss the oldest ones first");

        private final String words;

        Obstacle(String words) {
            this.words = words;
        }
    }

    private Redrive(OpenLetters letters, LetterCalls calls, Admin admin, Order order) {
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
        try (LetterCalls calls = new LetterCalls(clients.connections(clientId), admin, order.group())) {
            Redrive run = new Redrive(letters, calls, admin, order);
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
        if (found.repeated()) {
            call(found, LetterCall.Kind.DISMISS);
            return;
        }
        open++;
        if (!order.choice().has(letter)) {
            return;
        }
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
        if (order.dismiss()) {
            call(found, LetterCall.Kind.DISMISS);
        } else if (!found.current()) {
            leave(Obstacle.EARLIER_TOPIC);
        } else if (letter.hasCopy()) {
            call(found, LetterCall.Kind.REDRIVE_COPY);
        } else if (letter.job() >= logStarts.getOrDefault(letter.partition(), 0L)) {
            call(found, LetterCall.Kind.REDRIVE);
        } else {
            leave(Obstacle.GONE);
        }
    }

    private void leave(Obstacle obstacle) {
        left.merge(obstacle, 1L, Long::sum);
    }

    private void call(OpenLetters.Open found, LetterCall.Kind kind) {
        if (!order.execute()) {
            done += found.repeated() ? 0 : 1;
            return;
        }
        pending.computeIfAbsent(found.letter().partition(), _ -> new ArrayList<>())
                .add(new Pending(
                        new LetterCall(
                                found.source(), found.range(), found.letter().job(), kind),
                        !found.repeated()));
        if (++pendingCalls >= MAX_PENDING) {
            flush();
        }
    }

    private void flush() {
        pending.forEach((partition, all) -> {
            for (int from = 0; from < all.size(); from += LetterCall.MAX_CALLS) {
                settle(partition, all.subList(from, Math.min(all.size(), from + LetterCall.MAX_CALLS)));
            }
        });
        pending.clear();
        pendingCalls = 0;
    }

    /** Repeats the calls that may pass later, while the partition's workers make room. */
    private void settle(TopicPartition partition, List<Pending> some) {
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
                calls.pause();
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
