package io.ottla.streams.topology;

import java.util.regex.Pattern;

/** Recognises the internal topics of an application by their names. */
public final class TopicNames {
    private static final Pattern REPARTITION =
            Pattern.compile("(?i).*(-repartition|-subscription-(registration|response)(-[0-9]+)?-topic)");

    private TopicNames() {}

    /** Whether a topic has the name of a repartition topic. Those of a foreign-key join count too. */
    public static boolean isRepartition(String applicationId, String topic) {
        return topic.startsWith(applicationId + "-")
                && REPARTITION.matcher(topic).matches();
    }
}
