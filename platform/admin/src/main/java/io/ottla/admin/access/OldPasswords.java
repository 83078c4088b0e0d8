package io.ottla.admin.access;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.admin.InvalidChoiceException;
import io.ottla.clients.BrokerConnections;
import io.ottla.limits.conventions.OwnField;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AlterUserScramCredentialsRequest;
import org.apache.kafka.common.requests.AlterUserScramCredentialsResponse;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/** Changes a password so that the old one stays valid for a time. The new keys have the old salt, and no broker gets the password. */
public final class OldPasswords {
    private static final int TIMEOUT_MS = 30_000;

    private final Admin admin;

    /** Acts with this client's rights. */
    public OldPasswords(Admin admin) {
        this.admin = admin;
    }

    /** When each old password ends, by user. */
    public Map<String, Instant> ends() {
        Map<String, Instant> ends = new HashMap<>();
        read("/old-passwords")
                .orElse(Map.of())
                .forEach((user, untilMs) -> ends.put(user, Instant.ofEpochMilli(Long.parseLong(untilMs))));
        return ends;
    }

    /**
     * Replaces the password of these credentials in one step.
     *
     * @param brokers carry the request, because Kafka's admin client cannot send the time
     */
    public void change(
            BrokerConnections brokers,
            String user,
            String password,
            List<ScramCredentialInfo> credentials,
            Duration keep) {
        Map<String, String> salts = read("/salts/" + user)
                .orElseThrow(() -> new InvalidChoiceException(
                        "this cluster cannot keep an old password: upgrade all its nodes to this version of Ottla"));
        AlterUserScramCredentialsRequestData request = new AlterUserScramCredentialsRequestData();
        byte[] time = ByteBuffer.allocate(Long.BYTES).putLong(keep.toMillis()).array();
        credentials.forEach(one -> request.upsertions().add(OwnField.put(upsertion(user, password, one, salts), time)));
        send(brokers, request);
    }

    private static ScramCredentialUpsertion upsertion(
            String user, String password, ScramCredentialInfo credential, Map<String, String> salts) {
        String mechanism = credential.mechanism().mechanismName();
        String stored = salts.get(mechanism);
        if (stored == null) {
            throw new InvalidChoiceException("the user '" + user + "' was changed meanwhile; try again");
        }
        byte[] salt = Base64.getDecoder().decode(stored);
        try {
            return new ScramCredentialUpsertion()
                    .setName(user)
                    .setMechanism(credential.mechanism().type())
                    .setIterations(credential.iterations())
                    .setSalt(salt)
                    .setSaltedPassword(new ScramFormatter(ScramMechanism.forMechanismName(mechanism))
                            .saltedPassword(password, salt, credential.iterations()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support " + mechanism, e);
        }
    }

    private void send(BrokerConnections brokers, AlterUserScramCredentialsRequestData request) {
        CompletableFuture<AlterUserScramCredentialsResponse> response = new CompletableFuture<>();
        // The first bootstrap address may be down, and this broker is not.
        brokers.open(result(admin.describeCluster().nodes()).iterator().next())
                .send(
                        new AlterUserScramCredentialsRequest.Builder(request),
                        TIMEOUT_MS,
                        AlterUserScramCredentialsResponse.class,
                        response::complete,
                        response::completeExceptionally);
        while (!response.isDone()) {
            brokers.poll(TIMEOUT_MS);
        }
        for (var one : result(response).data().results()) {
            if (one.errorCode() != Errors.NONE.code()) {
                throw Errors.forCode(one.errorCode()).exception(one.errorMessage());
            }
        }
    }

    /** Empty if the broker takes the reserved name for a topic, as Kafka does. */
    private Optional<Map<String, String>> read(String name) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, name);
        try {
            Map<String, String> values = new HashMap<>();
            result(admin.describeConfigs(List.of(resource)).all())
                    .values()
                    .forEach(config -> config.entries().forEach(entry -> values.put(entry.name(), entry.value())));
            return Optional.of(values);
        } catch (InvalidTopicException | UnknownTopicOrPartitionException | TopicAuthorizationException unknown) {
            return Optional.empty();
        }
    }
}
