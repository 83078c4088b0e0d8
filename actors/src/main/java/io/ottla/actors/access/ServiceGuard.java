package io.ottla.actors.access;

import io.ottla.actors.metadata.Endpoints;
import io.ottla.actors.metadata.security.Acls;
import io.ottla.limits.conventions.ScheduledTopic;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.internals.Topic;

/**
 * Keeps an ACL on {@code *} from reaching the nodes' services. These operations need further rights:
 *
 * <ul>
 *   <li>A record in Connect's topics can start a connector. Writing one needs ALTER on the cluster, as Connect's API does.
 *   <li>The transactional id of the registry or of Connect fences their writer. Using it needs the right to write their topic.
 *   <li>The transactional ids that move scheduled records are for nodes.
 *   <li>A member of Connect's group suspends all connectors. Joining needs that right too.
 *   <li>A topic keeps out every name that differs only in dots and underscores. Taking the place of a topic that the nodes create
 *       needs ALTER on the cluster.
 * </ul>
 *
 * <p>It also lets workers without a login of their own keep source offsets. Their ticket gives no other right.
 */
final class ServiceGuard implements Authorizer {
    private static final String DEFAULT_GROUP = "ottla-connect";
    private static final Resource SCHEMAS = Resource.topic("_schemas");
    private static final Resource REGISTRY_ID = Resource.transactionalId("ottla-registry-_schemas");
    private static final Right ADMINISTER = new Right(Operation.ALTER, Resource.CLUSTER);

    private static final Set<Operation> OF_WORKER = Set.of(Operation.READ, Operation.WRITE, Operation.DESCRIBE);

    private final Authorizer rules;
    private final Resource offsets;
    private final Optional<Resource> connectGroup;
    private final Resource configs;
    private final Optional<Resource> connectId;
    private final Set<String> connectTopics;
    private final Set<String> ownTopics = new HashSet<>();
    private final Set<String> unifiedTopics;

    private record Right(Operation operation, Resource resource) {}

    /**
     * Guards the default topics of a Connect group. Connectors write the offsets topic themselves.
     *
     * @param hasWorkerFile whether a file may name other topics; a chosen group may then be that of Kafka's workers, who use its id
     */
    ServiceGuard(Authorizer rules, String chosenGroup, boolean hasWorkerFile) {
        String group = chosenGroup.isBlank() ? DEFAULT_GROUP : chosenGroup.strip();
        String prefix = "_" + group;
        this.rules = rules;
        this.configs = Resource.topic(prefix + "-configs");
        this.connectId = Optional.of(Resource.transactionalId("connect-cluster-" + group))
                .filter(id -> !hasWorkerFile || group.equals(DEFAULT_GROUP));
        this.connectGroup = connectId.map(id -> Resource.group(group));
        this.offsets = Resource.topic(prefix + "-offsets");
        this.connectTopics = Set.of(configs.name(), prefix + "-configs-placement", prefix + "-status");
        ownTopics.addAll(connectTopics);
        ownTopics.addAll(List.of(
                prefix + "-offsets",
                SCHEMAS.name(),
                "_ottla_rest_members",
                "_ottla_link_offsets",
                ScheduledTopic.NAME,
                Topic.GROUP_METADATA_TOPIC_NAME,
                Topic.SHARE_GROUP_STATE_TOPIC_NAME,
                Topic.TRANSACTION_STATE_TOPIC_NAME));
        this.unifiedTopics = ownTopics.stream().map(Topic::unifyCollisionChars).collect(Collectors.toSet());
    }

    @Override
    public boolean allows(Caller caller, Operation operation, Resource resource) {
        if (isWorker(caller)) {
            return resource.equals(offsets) && OF_WORKER.contains(operation);
        }
        if (!rules.allows(caller, operation, resource)) {
            return false;
        }
        Optional<Right> further = furtherRight(operation, resource);
        return further.isEmpty()
                || allows(caller, further.get().operation(), further.get().resource());
    }

    @Override
    public boolean allowsAudited(Caller caller, Operation operation, Resource resource, String api) {
        if (isWorker(caller)) {
            return allows(caller, operation, resource);
        }
        if (!rules.allowsAudited(caller, operation, resource, api)) {
            return false;
        }
        Optional<Right> further = furtherRight(operation, resource);
        return further.isEmpty()
                || allowsAudited(
                        caller, further.get().operation(), further.get().resource(), api);
    }

    @Override
    public boolean allowsAny(Caller caller, Operation operation, Resource.Type type) {
        return isWorker(caller)
                ? type == Resource.Type.TOPIC && OF_WORKER.contains(operation)
                : rules.allowsAny(caller, operation, type);
    }

    @Override
    public boolean reserves(Operation operation, Resource topic) {
        return rules.reserves(operation, topic) || takesOwnTopicsPlace(operation, topic);
    }

    @Override
    public Optional<Acls> acls() {
        return rules.acls();
    }

    private static boolean isWorker(Caller caller) {
        return caller.principal().equals(Caller.CONNECT_WORKER)
                && !caller.principal().tokenAuthenticated()
                && caller.listener().equals(Endpoints.INTERNAL);
    }

    private Optional<Right> furtherRight(Operation operation, Resource resource) {
        if (operation == Operation.READ && connectGroup.filter(resource::equals).isPresent()) {
            return Optional.of(new Right(Operation.WRITE, configs));
        }
        if (operation != Operation.WRITE) {
            return takesOwnTopicsPlace(operation, resource) ? Optional.of(ADMINISTER) : Optional.empty();
        }
        if (resource.type() == Resource.Type.TOPIC) {
            return connectTopics.contains(resource.name()) ? Optional.of(ADMINISTER) : Optional.empty();
        }
        if (resource.type() == Resource.Type.TRANSACTIONAL_ID
                && resource.name().startsWith(ScheduledTopic.MOVER + "-")) {
            return Optional.of(new Right(Operation.CLUSTER_ACTION, Resource.CLUSTER));
        }
        if (resource.equals(REGISTRY_ID)) {
            return Optional.of(new Right(Operation.WRITE, SCHEMAS));
        }
        return connectId.filter(resource::equals).map(id -> new Right(Operation.WRITE, configs));
    }

    private boolean takesOwnTopicsPlace(Operation operation, Resource resource) {
        return operation == Operation.CREATE
                && resource.type() == Resource.Type.TOPIC
                && unifiedTopics.contains(Topic.unifyCollisionChars(resource.name()))
                && !ownTopics.contains(resource.name());
    }
}
