package io.ottla.protocol.api.security;

import io.ottla.actors.metadata.security.ScramKeys;
import io.ottla.actors.metadata.security.SecurityEvent;
import io.ottla.actors.metadata.security.SecurityImage;
import io.ottla.limits.conventions.OwnField;
import io.ottla.protocol.api.Repeated;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.DuplicateResourceException;
import org.apache.kafka.common.errors.UnacceptableCredentialException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/** The changes of one user in an AlterUserScramCredentials request. They are applied together or not at all. */
final class CredentialAlterations {
    private static final int MAX_SALT_BYTES = 1024;

    private final String user;
    private final List<Byte> deleted = new ArrayList<>();
    private final List<AlterUserScramCredentialsRequestData.ScramCredentialUpsertion> upserted = new ArrayList<>();

    private CredentialAlterations(String user) {
        this.user = user;
    }

    /** The changes of a request, grouped by user. */
    static List<CredentialAlterations> of(AlterUserScramCredentialsRequestData request) {
        Map<String, CredentialAlterations> byUser = new LinkedHashMap<>();
        request.deletions()
                .forEach(one -> byUser.computeIfAbsent(one.name(), CredentialAlterations::new)
                        .deleted
                        .add(one.mechanism()));
        request.upsertions()
                .forEach(one -> byUser.computeIfAbsent(one.name(), CredentialAlterations::new)
                        .upserted
                        .add(one));
        return List.copyOf(byUser.values());
    }

    String user() {
        return user;
    }

    /** Whether the replaced password is to stay valid for a time. */
    boolean keepsOld() {
        return upserted.stream().anyMatch(one -> keepMs(one).isPresent());
    }

    /** The events, which hold derived keys only; throws an {@link ApiException} if a change is not valid. */
    List<SecurityEvent> events(SecurityImage security, long nowMs) {
        requireAcceptable(!user.isEmpty(), "Username must not be empty");
        List<SecurityEvent.CredentialChanged> events = new ArrayList<>();
        deleted.forEach(
                code -> events.add(new SecurityEvent.CredentialChanged(user, mechanism(code), Optional.empty())));
        for (var one : upserted) {
            ScramMechanism mechanism = mechanism(one.mechanism());
            requireAcceptable(one.iterations() >= mechanism.minIterations(), "Too few iterations");
            requireAcceptable(one.iterations() <= mechanism.maxIterations(), "Too many iterations");
            requireAcceptable(
                    one.salt().length <= MAX_SALT_BYTES, "The salt is longer than " + MAX_SALT_BYTES + " bytes");
            requireAcceptable(one.saltedPassword().length > 0, "The salted password must not be empty");
            ScramKeys keys = ScramKeys.ofSaltedPassword(mechanism, one.salt(), one.saltedPassword(), one.iterations());
            ScramKeys stored = keepMs(one)
                    .map(keepMs -> keeping(keys, security.credential(user, mechanism), nowMs, keepMs))
                    .orElse(keys);
            events.add(new SecurityEvent.CredentialChanged(user, mechanism, Optional.of(stored)));
        }
        if (!Repeated.names(events, SecurityEvent.CredentialChanged::mechanism).isEmpty()) {
            throw new DuplicateResourceException("A user credential cannot be altered twice in the same request");
        }
        return List.copyOf(events);
    }

    private static Optional<Long> keepMs(AlterUserScramCredentialsRequestData.ScramCredentialUpsertion upsertion) {
        return OwnField.of(upsertion, Long.BYTES).map(ByteBuffer::getLong);
    }

    private static ScramKeys keeping(ScramKeys keys, Optional<ScramKeys> replaced, long nowMs, long keepMs) {
        requireAcceptable(keepMs > 0 && keepMs <= Long.MAX_VALUE - nowMs, "The time of the old password is not valid");
        requireAcceptable(replaced.isPresent(), "The user has no password to keep");
        return keys.keeping(replaced.orElseThrow(), nowMs, nowMs + keepMs);
    }

    private static ScramMechanism mechanism(byte code) {
        return Arrays.stream(ScramMechanism.values())
                .filter(mechanism -> mechanism.type() == code)
                .findAny()
                .orElseThrow(() -> new UnsupportedSaslMechanismException("Unknown SCRAM mechanism"));
    }

    private static void requireAcceptable(boolean condition, String message) {
        if (!condition) {
            throw new UnacceptableCredentialException(message);
        }
    }
}
