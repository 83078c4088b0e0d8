package io.ottla.protocol.api.config;

import io.ottla.actors.access.Caller;
import io.ottla.actors.config.alter.AlterationResult;
import io.ottla.actors.config.alter.ConfigOperation;
import io.ottla.actors.config.describe.ConfigSource;
import io.ottla.actors.metadata.Links;
import io.ottla.actors.metadata.NodeSecret;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.mirror.LinkDescriptions;
import io.ottla.actors.mirror.LinkPolicy;
import io.ottla.actors.mirror.LinkSecrets;
import io.ottla.actors.mirror.LinkSettings;
import io.ottla.actors.mirror.LinkTokens;
import io.ottla.protocol.api.ClusterView;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** Serves the config resources that stand for links and mirrors; see {@link Links}. */
public final class LinkRequests {
    /** The start of the client id with which a link copies group offsets. It grants nothing: it only adds a refusal. */
    private static final String OFFSETS_CLIENT = "ottla-link-offsets-";

    private LinkRequests() {}

    /** Whether {@link #change} may resolve host names, which must not happen on a network thread. */
    static boolean mayBlock(ClusterView cluster, ConfigAsked asked) {
        return asked.resource().type() == ConfigResource.Type.TOPIC
                && Links.isPath(asked.resource().name())
                && isRemoteAnonymous(cluster);
    }

    private static boolean isRemoteAnonymous(ClusterView cluster) {
        Caller caller = cluster.access().caller();
        return caller.principal().equals(KafkaPrincipal.ANONYMOUS)
                && !caller.address().isLoopbackAddress();
    }

    /** Whether a link copies group offsets for a topic that has left it. They could skip records (safety rule L11). */
    public static boolean isLateOffsetSync(String clientId, Optional<TopicImage> topic) {
        return clientId.startsWith(OFFSETS_CLIENT)
                && topic.isPresent()
                && !topic.get().mirrorState().linked();
    }

    static DescribeConfigsResult describe(ClusterView cluster, DescribeConfigsResult result) {
        String path = result.resourceName();
        Optional<Map<String, String>> entries = LinkDescriptions.of(cluster.image(), path);
        if (entries.isEmpty()) {
            return result.setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code())
                    .setErrorMessage("There is no such link or mirror. See 'ottla mirror link list'.");
        }
        boolean settings = Links.child(Links.LINKS, path).isPresent();
        entries.get().forEach((name, value) -> {
            boolean secret = settings && LinkSecrets.isSecret(name);
            result.configs()
                    .add(new DescribeConfigsResourceResult()
                            .setName(name)
                            .setValue(secret ? null : value)
                            .setIsSensitive(secret)
                            .setConfigSource(ConfigSource.DYNAMIC_TOPIC.id()));
        });
        return result.setErrorMessage(null);
    }

    /** Checks what does not depend on the controller's state, and encrypts secrets. */
    static AlterationResult change(ClusterView cluster, ConfigAsked asked) {
        if (NodeSecret.of(cluster.image()).isEmpty()) {
            return ConfigDecision.refused("The cluster is still starting; try again.");
        }
        Map<String, String> given = new HashMap<>();
        Map<String, Optional<String>> values = new HashMap<>();
        for (ConfigAsked.Change change : asked.changes()) {
            ConfigOperation.Kind kind =
                    ConfigOperation.Kind.of(change.operation()).orElse(null);
            String value = change.value();
            if (kind == ConfigOperation.Kind.DELETE) {
                values.put(change.name(), Optional.empty());
            } else if (kind == ConfigOperation.Kind.SET && value != null) {
                given.put(change.name(), value);
                values.put(change.name(), Optional.of(LinkSecrets.stored(cluster.image(), change.name(), value)));
            } else {
                return ConfigDecision.refused("Links and mirrors take only SET with a value, and DELETE.");
            }
        }
        return LinkPolicy.needsTrust(values.keySet(), given, stored(cluster, asked))
                .filter(reason -> isRemoteAnonymous(cluster)
                        && !LinkPolicy.isNode(cluster.access().caller().address(), cluster.image()))
                .or(() -> LinkPolicy.fault(given))
                .or(() -> LinkTokens.givenUrlFault(
                        given, cluster.broker().settings().get()))
                .or(() -> fault(cluster, given))
                .map(ConfigDecision::refused)
                .orElseGet(() -> new AlterationResult.Accepted(values));
    }

    private static Map<String, String> stored(ClusterView cluster, ConfigAsked asked) {
        return cluster.image().config(ConfigNames.stored(asked.resource()));
    }

    private static Optional<String> fault(ClusterView cluster, Map<String, String> given) {
        try {
            return LinkSettings.of(given)
                            .sourceClusterId()
                            .equals(cluster.broker().clusterId())
                    ? Optional.of("The source is this cluster. Give the address of another cluster.")
                    : Optional.empty();
        } catch (ConfigException invalid) {
            return Optional.of(String.valueOf(invalid.getMessage()));
        }
    }
}
