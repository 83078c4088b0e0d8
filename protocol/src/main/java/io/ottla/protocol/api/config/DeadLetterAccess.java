package io.ottla.protocol.api.config;

import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.protocol.api.ClusterView;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.Errors;

/** The broker writes dead letters with its own rights. So whoever directs them needs the rights to do the same by hand. */
final class DeadLetterAccess {
    private static final String TOPIC = "errors.deadletterqueue.topic.name";
    private static final String COPY = "errors.deadletterqueue.copy.record.enable";

    private DeadLetterAccess() {}

    /** Why the caller may not make these changes. Settings that stay as they are, and those that end dead letters, need no right. */
    static Optional<ConfigRefusal> fault(
            ClusterView cluster, ConfigResource resource, Map<String, Optional<String>> changes) {
        if (resource.type() != ConfigResource.Type.GROUP) {
            return Optional.empty();
        }
        Map<String, String> stored = cluster.image().config(ConfigNames.stored(resource));
        UnaryOperator<String> before = name -> stored.getOrDefault(name, "").strip();
        UnaryOperator<String> after = name -> changes.getOrDefault(name, Optional.of(before.apply(name)))
                .orElse("")
                .strip();
        String topic = after.apply(TOPIC);
        boolean copies = Boolean.parseBoolean(after.apply(COPY));
        boolean beginsToCopy = copies && !Boolean.parseBoolean(before.apply(COPY));
        boolean namesTopic = !topic.isEmpty() && !topic.equals(before.apply(TOPIC));
        if ((namesTopic || (beginsToCopy && !topic.isEmpty()))
                && !cluster.allows(Operation.WRITE, Resource.topic(topic))) {
            return Optional.of(new ConfigRefusal(
                    Errors.TOPIC_AUTHORIZATION_FAILED,
                    "Sending dead letters to " + topic + " needs Write on that topic."));
        }
        return (beginsToCopy || (namesTopic && copies))
                        && !cluster.allows(Operation.READ, Resource.group(resource.name()))
                ? Optional.of(new ConfigRefusal(
                        Errors.GROUP_AUTHORIZATION_FAILED,
                        "Copying records into dead letters needs Read on the group."))
                : Optional.empty();
    }
}
