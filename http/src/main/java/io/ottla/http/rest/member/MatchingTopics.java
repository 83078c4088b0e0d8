package io.ottla.http.rest.member;

import io.ottla.records.codec.NamePattern;
import io.ottla.schemas.UnfitData;
import io.ottla.web.endpoint.HttpError;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Finds the topics of a subscription by pattern. A Kafka consumer would match the user's pattern without a limit on its steps, so it
 * gets one that only lists names. Used by one thread.
 */
final class MatchingTopics {
    private static final Duration LOOK_EVERY = Duration.ofMinutes(1);
    private static final Duration LIST_TOPICS_TIMEOUT = Duration.ofSeconds(5);

    /** Matches no topic. */
    static final Pattern NONE = only(List.of());

    private final String regex;
    private List<String> names = List.of();
    private long dueNanos = System.nanoTime();
    private @Nullable HttpError refusal;

    MatchingTopics(String regex) {
        this.regex = regex;
    }

    /** The pattern to subscribe to, if it is time to look and the topics have changed. */
    Optional<Pattern> news(Consumer<?, ?> consumer) {
        if (System.nanoTime() - dueNanos < 0) {
            return Optional.empty();
        }
        List<String> before = names;
        try {
            names = NamePattern.select(
                    regex, consumer.listTopics(LIST_TOPICS_TIMEOUT).keySet());
            refusal = null;
        } catch (TimeoutException unanswered) {
            return Optional.empty();
        } catch (UnfitData tooManySteps) {
            refusal = HttpError.of(
                    400, "The topic_pattern takes too many steps to match; simplify it, or name the topics");
        }
        dueNanos = System.nanoTime() + LOOK_EVERY.toNanos();
        return names.equals(before) ? Optional.empty() : Optional.of(only(names));
    }

    /** The brackets are for no names, because a consumer refuses an empty pattern. */
    private static Pattern only(List<String> topics) {
        return Pattern.compile(topics.stream().map(Pattern::quote).collect(Collectors.joining("|", "(", ")")));
    }

    /** Throws if the topics could not be found. */
    void requireMatched() {
        if (refusal != null) {
            throw refusal;
        }
    }
}
