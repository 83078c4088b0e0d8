package io.ottla.mirror.link.admin;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.mirror.job.Problems;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.TimeoutException;

/** The results of a request about many things, of which each can fail by itself. */
public record Answers<K, V>(Map<K, V> values, Map<K, KafkaException> failures) {
    /** Waits for all. A future without a value leaves no entry. */
    public static <K, V> Answers<K, V> of(Map<K, KafkaFuture<V>> futures) {
        Answers<K, V> answers = new Answers<>(new HashMap<>(), new HashMap<>());
        futures.forEach((key, future) -> {
            try {
                Optional.ofNullable(result(future))
                        .ifPresent(value -> answers.values().put(key, value));
            } catch (KafkaException e) {
                answers.failures().put(key, e);
            }
        });
        return answers;
    }

    /** The values, or the first failure. */
    public Map<K, V> all() {
        if (!failures.isEmpty()) {
            throw failures.values().iterator().next();
        }
        return values;
    }

    /** One line that stays the same while its cause lasts. The messages of timeouts contain the time. */
    public static String reason(Throwable failure) {
        return failure instanceof TimeoutException ? "the request timed out" : Problems.describe(failure);
    }
}
