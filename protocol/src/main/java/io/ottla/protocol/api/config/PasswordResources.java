package io.ottla.protocol.api.config;

import io.ottla.actors.controller.state.ClusterLevel;
import io.ottla.actors.metadata.security.ScramKeys;
import io.ottla.limits.level.Capability;
import io.ottla.protocol.api.ClusterView;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/** Serves what a client needs to keep an old password, and to list those that are kept. */
final class PasswordResources {
    /** Has {@code USER = MILLISECONDS} for each old password that is still valid. */
    static final String OLD = "/old-passwords";

    /** With a user's name after it, has {@code MECHANISM = SALT} in base64. A salt is no secret: each SCRAM login is told it. */
    static final String SALTS = "/salts/";

    private PasswordResources() {}

    static DescribeConfigsResult describeOld(ClusterView cluster, DescribeConfigsResult result) {
        long nowMs = cluster.broker().clock().millis();
        cluster.image()
                .security()
                .users()
                .forEach((user, credentials) -> credentials.values().stream()
                        .flatMap(keys -> keys.oldAt(nowMs).stream())
                        .mapToLong(ScramKeys.Old::untilMs)
                        .max()
                        .ifPresent(
                                untilMs -> result.configs().add(ConfigEntries.readOnly(user, Long.toString(untilMs)))));
        return result.setErrorMessage(null);
    }

    /** Refuses while older nodes may run, because they would take the next request for an ordinary change. */
    static DescribeConfigsResult describeSalts(ClusterView cluster, DescribeConfigsResult result) {
        if (!cluster.image().allows(Capability.OLD_PASSWORDS)) {
            return result.setErrorCode(Errors.INVALID_REQUEST.code())
                    .setErrorMessage(ClusterLevel.TOO_LOW_FOR_OLD_PASSWORDS);
        }
        String user = result.resourceName().substring(SALTS.length());
        for (ScramMechanism mechanism : ScramMechanism.values()) {
            cluster.image()
                    .security()
                    .credential(user, mechanism)
                    .ifPresent(keys ->
                            result.configs().add(ConfigEntries.readOnly(mechanism.mechanismName(), keys.salt())));
        }
        return result.setErrorMessage(null);
    }
}
