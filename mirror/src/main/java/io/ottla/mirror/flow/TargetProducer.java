package io.ottla.mirror.flow;

import static io.ottla.clients.KafkaResults.result;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** A stream's producer of copies and progress. It is transactional if the file and the target allow that. */
final class TargetProducer {
    final Producer<byte[], byte[]> client;
    final boolean transactional;
    private final CopyPlan plan;
    private final Takeover takeover;

    /** Fences the earlier writers of the share. */
    TargetProducer(CopyPlan plan, Cluster target, Map<String, Object> defaults) {
        this.plan = plan;
        takeover = new Takeover(plan.flow().settings(), target);
        Optional<Producer<byte[], byte[]>> exactlyOnce = transactionalProducer(plan, target, takeover, defaults);
        transactional = exactlyOnce.isPresent();
        client = exactlyOnce.orElseGet(() -> target.producer(defaults));
    }

    private static Optional<Producer<byte[], byte[]>> transactionalProducer(
            CopyPlan plan, Cluster target, Takeover takeover, Map<String, Object> defaults) {
        if (plan.flow().settings().worker("exactly.once.source.support", "").equalsIgnoreCase("disabled")) {
            return Optional.empty();
        }
        Map<String, Object> config = new HashMap<>(defaults);
        config.put(
                "transactional.id", takeover.idPrefix() + plan.share().slots().get(0));
        Producer<byte[], byte[]> created = target.producer(config);
        try {
            takeover.fence(plan.share());
            created.initTransactions();
            probeOldTarget(plan, created);
            return Optional.of(created);
        } catch (KafkaException e) {
            created.close(Duration.ZERO);
            if (e instanceof TimeoutException) {
                String alias = plan.flow().settings().target;
                throw new KafkaException(
                        alias + " starts no transaction: check its transaction.state.log.replication.factor and"
                                + " transaction.state.log.min.isr, or set " + alias
                                + ".exactly.once.source.support=disabled",
                        e);
            }
            if (plan.besideMirrorMaker() || !(isDenial(e) || isDenial(e.getCause()))) {
                throw e;
            }
            boolean tooOld =
                    e instanceof UnsupportedVersionException || e.getCause() instanceof UnsupportedVersionException;
            String advice = tooOld
                    ? "upgrade it to Kafka 2.5 or newer"
                    : "allow the transactional ids " + takeover.idPrefix() + "*";
            plan.flow()
                    .problems()
                    .report(
                            "delivery",
                            "the target denies transactions, so records are copied at least once: " + advice);
            return Optional.empty();
        }
    }

    /** Kafka before 2.5 starts transactions but refuses {@link #sendGeneration}. A target with topic ids is newer. */
    private static void probeOldTarget(CopyPlan plan, Producer<byte[], byte[]> producer) {
        if (plan.topicIds().values().stream().anyMatch(ids -> ids.copy().isEmpty())) {
            producer.beginTransaction();
            sendGeneration(plan, producer, "");
            producer.abortTransaction();
        }
    }

    /** Adds an offset to the transaction. The group refuses it once the share has moved to another task. */
    private static void sendGeneration(CopyPlan plan, Producer<byte[], byte[]> producer, String note) {
        TopicPartition slot = new TopicPartition(
                plan.flow().settings().progressTopic(), plan.share().slots().get(0));
        producer.sendOffsetsToTransaction(
                Map.of(slot, new OffsetAndMetadata(0, note)), plan.share().generation());
    }

    private static boolean isDenial(@Nullable Throwable error) {
        return error instanceof TransactionalIdAuthorizationException || error instanceof UnsupportedVersionException;
    }

    void begin() {
        if (transactional) {
            client.beginTransaction();
        }
    }

    void abort() {
        if (transactional) {
            client.abortTransaction();
        } else {
            client.flush();
        }
    }

    void commit(ProgressLedger.Entry progress) {
        Flow flow = plan.flow();
        List<Future<RecordMetadata>> sends = new ArrayList<>();
        progress.records()
                .forEach((partition, reached) -> sends.add(client.send(new ProducerRecord<>(
                        flow.settings().progressTopic(),
                        flow.rules().progressKey(partition).getBytes(UTF_8),
                        reached.value()))));
        client.flush();
        sends.forEach(sent -> result(sent));
        if (!transactional) {
            return;
        }
        try {
            // If the share moves after this, the new owner finds the open transaction and waits for its outcome.
            sendGeneration(plan, client, progress.note().text());
        } catch (KafkaException e) {
            // The client has no exception class for this answer.
            if (String.valueOf(e.getMessage()).contains(Errors.OFFSET_METADATA_TOO_LARGE.message())) {
                flow.refusesNotes().set(true);
            }
            throw e;
        }
        if (plan.besideMirrorMaker()) {
            takeover.checkStillFenced();
        }
        client.commitTransaction();
    }
}
