package io.ottla.protocol.sasl;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.metadata.NodeSecret;
import io.ottla.actors.metadata.security.SecurityImage;
import io.ottla.actors.metadata.security.Token;
import io.ottla.protocol.Broker;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/** Looks up the cluster's current SCRAM users and delegation tokens. Thread-safe. */
public final class Credentials {
    private static final String USER = KafkaPrincipal.USER_TYPE + ":";

    private final Supplier<SecurityImage> image;
    private final Supplier<Optional<byte[]>> clusterSecret;
    private final Optional<String> tokenKey;

    /** Tokens count only if the settings have {@code delegation.token.secret.key}. */
    public Credentials(Supplier<SecurityImage> image, BrokerSettings settings) {
        this(image, Optional::empty, settings);
    }

    /** The credentials of a node in a cluster. The cluster's secret hides which users exist. */
    public Credentials(
            Supplier<SecurityImage> image, Supplier<Optional<byte[]>> clusterSecret, BrokerSettings settings) {
        this.image = image;
        this.clusterSecret = clusterSecret;
        this.tokenKey = settings.findSecret("delegation.token.secret.key");
    }

    /** The credentials in a broker's metadata. */
    public static Credentials of(Broker broker) {
        return new Credentials(
                () -> broker.metadata().image().security(),
                () -> NodeSecret.of(broker.metadata().image()),
                broker.settings().get());
    }

    /** The credentials that log a user in now. They have one salt. Empty for an unknown user. */
    List<ScramCredential> user(String name, ScramMechanism mechanism) {
        return image.get()
                .credential(name, mechanism)
                .map(keys -> keys.credentials(System.currentTimeMillis()))
                .orElse(List.of());
    }

    boolean hasUser(String name, ScramMechanism mechanism) {
        return image.get().credential(name, mechanism).isPresent();
    }

    /** Stands in for the credential of a user who does not exist. */
    ScramCredential decoy(String name, ScramMechanism mechanism) {
        return ScramDerivation.decoy(mechanism, name, clusterSecret.get());
    }

    /** The login that an unexpired delegation token grants. */
    Optional<Login> token(String id) {
        return usable(id)
                .map(token -> new Login(
                        new KafkaPrincipal(
                                KafkaPrincipal.USER_TYPE, token.owner().substring(USER.length()), true),
                        token.expiryMs(),
                        Optional.of(id)));
    }

    Optional<String> tokenPassword(String id) {
        return usable(id).flatMap(token -> tokenKey.map(token::hmac)).map(Base64.getEncoder()::encodeToString);
    }

    /** The owner must be a user: a token never logs in as a node. */
    private Optional<Token> usable(String id) {
        return image.get()
                .token(id, System.currentTimeMillis())
                .filter(token -> tokenKey.isPresent() && token.owner().startsWith(USER));
    }
}
