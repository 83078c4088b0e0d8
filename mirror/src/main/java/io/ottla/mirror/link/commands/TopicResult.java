package io.ottla.mirror.link.commands;

/**
 * What a command did with one topic, or would do in a dry run.
 *
 * @param truncated the offsets that a reverse removes
 * @param warning what still holds when a promote has ended; may be empty
 */
record TopicResult(String topic, boolean refused, String message, long truncated, String warning) {
    TopicResult(String topic, boolean refused, String message, long truncated) {
        this(topic, refused, message, truncated, "");
    }

    TopicResult warning(String text) {
        return new TopicResult(topic, refused, message, truncated, text);
    }

    static TopicResult done(String topic, String message) {
        return new TopicResult(topic, false, message, 0);
    }

    static TopicResult refusal(String topic, String reason) {
        return new TopicResult(topic, true, reason, 0);
    }
}
