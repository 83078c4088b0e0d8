package io.ottla.http.rest.queue;

import io.ottla.http.rest.kafka.KafkaFailures;
import io.ottla.web.endpoint.HttpError;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The errors of calls to queues. */
public final class QueueErrors {
    static final int BAD_RECEIPT = 40010;
    static final int NO_TOPIC = 40403;
    static final int UNAVAILABLE = 50302;
    static final int TOO_MANY = 42901;

    private static final int BAD_REQUEST = 40002;
    private static final int FORBIDDEN = 40301;
    private static final int LEASE_OVER = 40903;

    private QueueErrors() {}

    static HttpError leaseOver(String why) {
        return HttpError.coded(LEASE_OVER, "The lease has ended: " + why);
    }

    static HttpError noLease() {
        return leaseOver("it has expired, its receipt was used, or its node or its partition's leader has changed");
    }

    /** The last element of a stream whose worker has let a lease expire. */
    public static HttpError expiredStream() {
        return HttpError.coded(
                LEASE_OVER,
                "The stream has ended, because one of its leases expired without an acknowledgement; open a new stream, and"
                        + " acknowledge within share.record.lock.duration.ms");
    }

    static HttpError notRenewed(String why) {
        return HttpError.coded(LEASE_OVER, "The lease was not renewed: " + why);
    }

    static HttpError unconfirmed(String why) {
        return HttpError.coded(
                UNAVAILABLE, "The acknowledgement was not confirmed, so the record may be delivered again: " + why);
    }

    static HttpError stopping() {
        return HttpError.coded(UNAVAILABLE, "The node is stopping; use another node");
    }

    /** The refusal of a node that does not serve Kafka clients yet. */
    public static HttpError starting() {
        return HttpError.coded(UNAVAILABLE, "The node is starting; retry, or use another node");
    }

    static HttpError noStream() {
        return HttpError.coded(
                NO_TOPIC,
                "You have no open stream with this id in the group; it has ended, or the id is not that of its header Ottla-Stream-Id");
    }

    static HttpError noTopic(QueueId queue) {
        return HttpError.coded(NO_TOPIC, "The topic " + queue.topic() + " does not exist");
    }

    /** The refusal for a broker's error; empty if it is retriable. */
    static Optional<HttpError> nonRetriable(QueueId queue, Errors error, @Nullable String message) {
        return Optional.ofNullable(
                switch (error) {
                    case GROUP_AUTHORIZATION_FAILED -> forbidden(queue, "group " + queue.group());
                    case TOPIC_AUTHORIZATION_FAILED -> forbidden(queue, "topic " + queue.topic());
                    case UNSUPPORTED_VERSION -> noShareGroups();
                    case GROUP_MAX_SIZE_REACHED, SHARE_SESSION_LIMIT_REACHED ->
                        HttpError.coded(TOO_MANY, messageOf(error, message));
                    case GROUP_ID_NOT_FOUND, INCONSISTENT_GROUP_PROTOCOL ->
                        HttpError.coded(BAD_REQUEST, "The group " + queue.group() + " exists and is not a share group");
                    case INVALID_TOPIC_EXCEPTION ->
                        HttpError.coded(BAD_REQUEST, queue.topic() + " is not a valid topic name");
                    case INVALID_REQUEST, INVALID_GROUP_ID -> HttpError.coded(BAD_REQUEST, messageOf(error, message));
                    default -> null;
                });
    }

    /** The refusal for a request that got no answer; empty if it is retriable. */
    static Optional<HttpError> nonRetriable(KafkaException failure) {
        if (failure instanceof UnsupportedVersionException) {
            return Optional.of(noShareGroups());
        }
        return failure instanceof RetriableException ? Optional.empty() : Optional.of(KafkaFailures.refusal(failure));
    }

    static String messageOf(Errors error, @Nullable String message) {
        return message == null || message.isEmpty() ? error.name() : message;
    }

    private static HttpError noShareGroups() {
        return HttpError.coded(BAD_REQUEST, "The cluster has no share groups: they need share.version 1 or higher");
    }

    private static HttpError forbidden(QueueId queue, String resource) {
        return HttpError.coded(
                FORBIDDEN, queue.principal() + " is not authorized: it needs an ACL that allows READ on " + resource);
    }

    /** The refusal for a leader's answer about a lease; empty if the verdict was taken. */
    static Optional<HttpError> of(LeaseCalls.Status status) {
        return Optional.ofNullable(
                switch (status) {
                    case TAKEN -> null;
                    case EXPIRED -> leaseOver("it has expired, or the group was reset");
                    case USED -> leaseOver("its receipt was used for another verdict");
                    case GONE -> leaseOver("it has expired, its receipt was used, or the group was reset");
                    case RENEWAL_FORBIDDEN -> notRenewed("The group has share.renew.acknowledge.enable=false.");
                    case UNUSED, TOO_MANY_REASONS ->
                        HttpError.coded(
                                TOO_MANY,
                                "Too many reasons wait for their dead letters. The lease runs on: reject without a reason, or later");
                });
    }

    static HttpError needsStoredLeases() {
        return HttpError.coded(
                BAD_REQUEST,
                "A delay, a reason or begun=false needs a lease from an Ottla cluster. The lease runs on: repeat the call without");
    }
}
