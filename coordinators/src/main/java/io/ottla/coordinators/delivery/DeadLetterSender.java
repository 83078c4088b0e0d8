package io.ottla.coordinators.delivery;

import io.ottla.coordinators.delivery.state.DeliveryRules;
import io.ottla.coordinators.delivery.state.LetterForm;
import io.ottla.coordinators.delivery.state.LetterRules;
import io.ottla.coordinators.delivery.state.Run;
import io.ottla.coordinators.delivery.state.SharePartition;
import io.ottla.coordinators.delivery.state.Stall;
import io.ottla.limits.conventions.Letter;
import io.ottla.limits.conventions.LetterTopic;
import io.ottla.limits.retry.Backoff;
import io.ottla.storage.LogView;
import io.ottla.storage.disk.StorageException;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.protocol.Errors;

/** Sends the dead letters of one share partition, a batch at a time, and never gives up. Used by its actor alone. */
final class DeadLetterSender {
    private static final Backoff BACKOFF = new Backoff(50, 2_000);

    private final SharePartitionHandle handle;
    private final SharePartition partition;
    private final DeliveryContext context;
    private final LetterCopies copies;
    private LetterForm form = LetterForm.FIRST;
    private boolean sending;
    private long pauseMs;
    private long retryAtMs = Long.MAX_VALUE;
    private long written;
    private Optional<Stall> stall = Optional.empty();

    /** Why the controller has not made the topic ready. Any thread writes it. */
    private volatile String refusal = "";

    DeadLetterSender(
            SharePartitionHandle handle, SharePartition partition, DeliveryContext context, LetterCopies copies) {
        this.copies = copies;
        this.handle = handle;
        this.partition = partition;
        this.context = context;
    }

    /** Sends the next letters, unless some are under way or the last attempt was just now. */
    void sendIfDue(LogView log, DeliveryRules rules, long nowMs) {
        if (sending || (retryAtMs != Long.MAX_VALUE && nowMs < retryAtMs)) {
            return;
        }
        retryAtMs = Long.MAX_VALUE;
        List<Run> failed = partition.failed();
        Optional<LetterRules.Target> target = failed.isEmpty()
                ? Optional.empty()
                : rules.letters().target(handle.id.group(), handle.replica.id().topic());
        if (target.isEmpty()) {
            partition.buried(failed, partition.loads(), nowMs);
            copies.forget();
            stall = Optional.empty();
            return;
        }
        String topic = target.get().topic();
        try {
            context.deadLetters()
                    .obstacle(target.get(), why -> refusal = why)
                    .ifPresentOrElse(
                            why -> failed(topic, refusal.isEmpty() ? why : why + ". " + refusal, nowMs),
                            () -> send(failed, log, rules, target.get(), nowMs));
        } catch (StorageException | KafkaException unreadable) {
            failed(
                    topic,
                    "the record at offset " + failed.get(0).first() + " cannot be read: " + unreadable.getMessage(),
                    nowMs);
        }
    }

    private void send(List<Run> failed, LogView log, DeliveryRules rules, LetterRules.Target target, long nowMs) {
        String topic = target.topic();
        refusal = "";
        long first = failed.getFirst().first();
        boolean redriven = target.copiesRecords()
                && first < log.logStartOffset()
                && partition.letterOf(first).isPresent();
        Optional<Letter> earlier = redriven ? copies.of(first) : Optional.empty();
        if (redriven && earlier.isEmpty()) {
            return;
        }
        DeadLetterBatch.Origin origin = new DeadLetterBatch.Origin(
                handle.id.group(), handle.replica.id().topicPartition(), handle.id.topicId(), rules, target);
        Optional<DeadLetterBatch> batch = DeadLetterBatch.of(
                origin,
                failed,
                log,
                earlier,
                form,
                context.deadLetters().maxBatchBytes(topic),
                context.clock().millis());
        if (batch.isEmpty()) {
            retryAtMs = nowMs + BACKOFF.firstMs();
            return;
        }
        sending = true;
        int load = partition.loads();
        context.count(handle.id.group(), ShareCounters.Event.DEAD_LETTER_WRITE, 1);
        context.deadLetters()
                .append(
                        topic,
                        handle.id.partition(),
                        batch.get().records(),
                        error -> handle.tell(new SharePartitionActor.LettersAnswered(
                                topic, batch.get().covered(), load, error)));
    }

    void answered(SharePartitionActor.LettersAnswered answer, long nowMs) {
        sending = false;
        long letters = answer.covered().stream().mapToLong(Run::size).sum();
        Optional<LetterForm> another = form.after(answer.error(), letters, LetterTopic.isReserved(answer.topic()));
        form = another.orElseGet(form::anew);
        if (another.isPresent()) {
            return;
        }
        if (answer.error() != Errors.NONE) {
            failed(answer.topic(), "it answers " + answer.error(), nowMs);
            return;
        }
        written += letters;
        context.count(handle.id.group(), ShareCounters.Event.DEAD_LETTER, letters);
        pauseMs = 0;
        stall = Optional.empty();
        partition.buried(answer.covered(), answer.load(), nowMs);
    }

    private void failed(String topic, String why, long nowMs) {
        context.count(handle.id.group(), ShareCounters.Event.FAILED_DEAD_LETTER_WRITE, 1);
        pauseMs = BACKOFF.nextMs(pauseMs);
        retryAtMs = nowMs + pauseMs;
        stall = Optional.of(new Stall(
                "its dead letters cannot be written to " + topic + ": " + why,
                stall.map(Stall::sinceMs).orElse(nowMs)));
        // The group may have been reset or deleted, and then no letter is owed.
        partition.confirm(receipt -> {}, nowMs);
    }

    long nextDeadlineMs() {
        return retryAtMs;
    }

    long written() {
        return written;
    }

    Optional<Stall> stall() {
        return stall.or(copies::stall);
    }
}
