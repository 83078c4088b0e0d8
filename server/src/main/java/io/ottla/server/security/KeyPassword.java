package io.ottla.server.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import io.ottla.actors.controller.Controller;
import io.ottla.actors.metadata.ClusterMark;
import io.ottla.actors.metadata.NodeSecret;
import io.ottla.actors.metadata.security.FirstUser;
import io.ottla.limits.logging.AuditLog;
import io.ottla.limits.logging.RateLimitedLog;
import io.ottla.protocol.Broker;
import io.ottla.server.certificates.OwnCertificate;
import io.ottla.server.lifecycle.Awaits;
import io.ottla.server.options.SecureDefaults;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.LoggerFactory;

/**
 * Gives the administrator the password of the cluster key, once for each password. So no password from before the key stays valid, a new
 * key ends the old one's, and a password that the administrator has set since then holds. Thread-safe.
 */
public final class KeyPassword {
    private static final Duration LOOK_EVERY = Duration.ofMillis(500);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final OwnCertificate certificate;
    private final Broker broker;
    private final RateLimitedLog failures = new RateLimitedLog(LoggerFactory.getLogger(KeyPassword.class)::warn);
    private CompletableFuture<?> attempt = CompletableFuture.completedFuture(null);

    private KeyPassword(OwnCertificate certificate, Broker broker) {
        this.certificate = certificate;
        this.broker = broker;
    }

    /** Waits for the first attempt, and follows the key for as long as the actor system runs. The node must be registered. */
    public static void start(ActorSystem<?> system, OwnCertificate certificate, Broker broker) {
        KeyPassword password = new KeyPassword(certificate, broker);
        Awaits.doneUnlessEnded(password.look(), system.getWhenTerminated());
        system.scheduler()
                .scheduleWithFixedDelay(
                        LOOK_EVERY,
                        LOOK_EVERY,
                        () -> {
                            var _ = password.look();
                        },
                        system.dispatchers().lookup(DispatcherSelector.blocking()));
    }

    private synchronized CompletionStage<?> look() {
        Optional<String> password = certificate.key().password();
        if (attempt.isDone()
                && password.isPresent()
                && !mark(password.get()).isIn(broker.metadata().image())) {
            attempt = set(password.get())
                    .exceptionally(failure -> {
                        failures.warn(System.nanoTime(), "cannot set the cluster key's password, retrying: " + failure);
                        return null;
                    })
                    .toCompletableFuture();
        }
        return attempt;
    }

    private CompletionStage<?> set(String password) {
        FirstUser administrator = FirstUser.of(SecureDefaults.ADMINISTRATOR, password);
        var marking =
                new Controller.ConfigChange(NodeSecret.PLACE, mark(password).change());
        return broker.controller()
                .alterSecurity(List.of(administrator.events()), false, TIMEOUT)
                .thenCompose(results -> {
                    Controller.SecurityResult result = results.get(0);
                    if (result.error() != Errors.NONE) {
                        throw result.error().exception(result.message());
                    }
                    AuditLog.made(
                            new AuditLog.Author("Node:" + broker.nodeId(), "cluster key"),
                            new AuditLog.Change("ChangeUser", administrator.name()));
                    return broker.controller().alterConfigs(List.of(marking), false, TIMEOUT);
                });
    }

    /** A short hash tells the cluster's few passwords apart. */
    private ClusterMark mark(String password) {
        return ClusterMark.passwordSet(UUID.nameUUIDFromBytes((broker.clusterId() + password).getBytes(UTF_8))
                .toString()
                .substring(0, 13));
    }
}
