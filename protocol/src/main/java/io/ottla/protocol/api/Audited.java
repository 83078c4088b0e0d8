package io.ottla.protocol.api;

import io.ottla.actors.access.Caller;
import io.ottla.actors.reply.Reply;
import io.ottla.limits.logging.AuditLog;
import io.ottla.limits.logging.AuditLog.Change;
import io.ottla.protocol.Broker;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Wraps the handler of an API that changes the cluster, and writes each change to the audit log before the client hears of it.
 * The changes are read from the request and its response.
 */
record Audited<Q extends ApiMessage, S extends ApiMessage>(Broker broker, ApiHandler<Q, S> handler, Reader<Q, S> reader)
        implements ApiHandler<Q, S> {
    /** Finds the changes that a request has asked for, each with its outcome. */
    @FunctionalInterface
    interface Reader<Q, S> {
        void read(Q request, S response, Trail trail);
    }

    /** Takes a change, unless its error code is a refusal. */
    @FunctionalInterface
    interface Trail {
        void add(short errorCode, Supplier<Change> change);
    }

    /** The handler, wrapped if its API is one of those below. A test lists all other APIs. */
    static ApiHandler<?, ?> watch(Broker broker, ApiHandler<?, ?> handler) {
        return switch (handler.versions().api()) {
            case CREATE_TOPICS -> of(broker, handler, TopicTrail::created);
            case DELETE_TOPICS -> of(broker, handler, TopicTrail::deleted);
            case CREATE_PARTITIONS -> of(broker, handler, TopicTrail::grown);
            case DELETE_RECORDS -> of(broker, handler, TopicTrail::recordsDeleted);
            case ALTER_PARTITION_REASSIGNMENTS -> of(broker, handler, TopicTrail::reassigned);
            case ALTER_REPLICA_LOG_DIRS -> of(broker, handler, TopicTrail::moved);
            case ALTER_CONFIGS -> of(broker, handler, SettingTrail::replaced);
            case INCREMENTAL_ALTER_CONFIGS -> of(broker, handler, SettingTrail::changed);
            case CREATE_ACLS -> of(broker, handler, SecurityTrail::aclsCreated);
            case DELETE_ACLS -> of(broker, handler, SecurityTrail::aclsDeleted);
            case ALTER_USER_SCRAM_CREDENTIALS -> of(broker, handler, SecurityTrail::usersChanged);
            case ALTER_CLIENT_QUOTAS -> of(broker, handler, SecurityTrail::quotasChanged);
            case OFFSET_COMMIT -> of(broker, handler, GroupTrail::committed);
            case OFFSET_DELETE -> of(broker, handler, GroupTrail::offsetsDeleted);
            case ALTER_SHARE_GROUP_OFFSETS -> of(broker, handler, GroupTrail::queueReset);
            case DELETE_SHARE_GROUP_OFFSETS -> of(broker, handler, GroupTrail::queueOffsetsDeleted);
            case DELETE_GROUPS -> of(broker, handler, GroupTrail::deleted);
            case ELECT_LEADERS -> of(broker, handler, ClusterTrail::elected);
            case UPDATE_FEATURES -> of(broker, handler, ClusterTrail::levelsChanged);
            case UNREGISTER_BROKER -> of(broker, handler, ClusterTrail::unregistered);
            default -> handler;
        };
    }

    @SuppressWarnings("unchecked") // Each reader above has the message types of its API.
    private static <Q extends ApiMessage, S extends ApiMessage> ApiHandler<Q, S> of(
            Broker broker, ApiHandler<?, ?> handler, Reader<Q, S> reader) {
        return new Audited<>(broker, (ApiHandler<Q, S>) handler, reader);
    }

    @Override
    public ApiVersionRange versions() {
        return handler.versions();
    }

    @Override
    public boolean hasSmallElements(Caller caller) {
        return handler.hasSmallElements(caller);
    }

    @Override
    public void handle(RequestContext context, Q request, Reply<S> reply) {
        if (request instanceof OffsetCommitRequestData commit && !GroupTrail.isReset(context, commit)) {
            handler.handle(context, request, reply);
            return;
        }
        handler.handle(context, request, response -> {
            try {
                AuditLog.Author author = context.author(broker);
                reader.read(
                        request, response, (code, change) -> AuditLog.answered(author, Errors.forCode(code), change));
            } finally {
                reply.complete(response);
            }
        });
    }

    /** Finds the part of a request that a result is about. Handlers refuse a repeated key, or take the last. */
    static <K, T> Function<K, T> index(Collection<T> asked, Function<T, K> key) {
        Map<K, T> byKey = new HashMap<>();
        asked.forEach(one -> byKey.put(key.apply(one), one));
        return wanted -> Objects.requireNonNull(byKey.get(wanted));
    }
}
