package io.ottla.admin.group;

import io.ottla.admin.InvalidChoiceException;
import io.ottla.limits.conventions.Letter;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * Which of a queue's dead letters an operator means. A letter must pass every part that is given.
 *
 * @param jobs each is {@code TOPIC}, {@code TOPIC:PARTITION} or {@code TOPIC:PARTITION:OFFSET}; one of them must fit
 * @param key the job's key, as text
 * @param reason a part of the worker's reason, or of the letter's message
 * @param from the earliest time of the letter
 * @param until its latest time
 */
public record LetterChoice(
        Set<String> jobs,
        Optional<String> key,
        Optional<String> reason,
        Optional<Instant> from,
        Optional<Instant> until) {
    /** Every letter. */
    public static final LetterChoice ALL =
            new LetterChoice(Set.of(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    /** @throws InvalidChoiceException if a job has another form */
    public LetterChoice {
        for (String job : jobs) {
            if (!job.matches("[a-zA-Z0-9._-]+(:(0|[1-9]\\d*)){0,2}")) {
                throw new InvalidChoiceException(
                        "'" + job + "' names no job; write TOPIC, TOPIC:PARTITION or TOPIC:PARTITION:OFFSET");
            }
        }
    }

    static String nameOf(Letter letter) {
        return letter.partition().topic() + ":" + letter.partition().partition() + ":" + letter.job();
    }

    static String reasonOf(Letter letter) {
        return letter.header("reason").isEmpty() ? letter.header("message") : letter.header("reason");
    }

    boolean has(Letter letter) {
        TopicPartition partition = letter.partition();
        Instant time = Instant.ofEpochMilli(letter.record().timestamp());
        return (jobs.isEmpty()
                        || Stream.of(partition.topic(), partition.topic() + ":" + partition.partition(), nameOf(letter))
                                .anyMatch(jobs::contains))
                && key.map(text -> Arrays.equals(letter.key(), text.getBytes(StandardCharsets.UTF_8)))
                        .orElse(true)
                && reason.map(reasonOf(letter)::contains).orElse(true)
                && from.map(first -> !time.isBefore(first)).orElse(true)
                && until.map(last -> !time.isAfter(last)).orElse(true);
    }
}
