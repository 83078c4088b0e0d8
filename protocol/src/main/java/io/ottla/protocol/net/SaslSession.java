package io.ottla.protocol.net;

import io.ottla.protocol.net.Authentication.State;
import io.ottla.protocol.net.frames.RequestFrame;
import io.ottla.protocol.sasl.Conversation;
import io.ottla.protocol.sasl.Login;
import io.ottla.protocol.sasl.LoginFailure;
import io.ottla.protocol.sasl.SaslOptions;
import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The SASL part of an {@link Authentication}: login, session expiry and re-authentication (KIP-368). Confined to the event loop. */
final class SaslSession {
    private static final long REMOVAL_CHECK_MS = 1_000;
    private static final String REMOVED = "its user, token or mechanism was removed";

    private final Authentication authentication;
    private final Connection connection;
    private final SecuredListener listener;
    private final SaslWire wire;
    private final Optional<X509Certificate> peer;
    private @Nullable Attempt attempt;
    private @Nullable Session session;

    private record Attempt(
            String mechanism, SaslOptions.Enabled options, Conversation conversation, boolean bareTokens) {}

    private record Session(String mechanism, Login login, long startedNanos, long lifetimeMs) {
        boolean hasExpired() {
            return lifetimeMs > 0 && TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedNanos) >= lifetimeMs;
        }
    }

    SaslSession(
            Authentication authentication,
            Connection connection,
            SecuredListener listener,
            SaslWire wire,
            Optional<X509Certificate> peer) {
        this.authentication = authentication;
        this.connection = connection;
        this.listener = listener;
        this.wire = wire;
        this.peer = peer;
    }

    /** Returns true if the frame goes to its handler. */
    boolean admits(RequestFrame frame) {
        if (attempt != null) {
            continueLogin(attempt, frame);
        } else if (frame.isOf(ApiKeys.SASL_HANDSHAKE)) {
            startLogin(wire.handshake(frame));
        } else if (session == null) {
            if (frame.isOf(ApiKeys.API_VERSIONS)) {
                return true;
            }
            authentication.fail(
                    new LoginFailure("the client sent a request without a SASL handshake; check its security.protocol"),
                    () -> {});
        } else if (session.hasExpired()) {
            authentication.expire("its session has expired and it did not re-authenticate");
        } else if (frame.isOf(ApiKeys.CREATE_DELEGATION_TOKEN) && disconnectsRemoved() && isRemoved(session)) {
            // A token from the moment before the next check would outlast its user.
            authentication.expire(REMOVED);
        } else {
            return true;
        }
        return false;
    }

    private void startLogin(SaslWire.Handshake handshake) {
        Map<String, SaslOptions.Enabled> enabled = enabled();
        String name = handshake.mechanism();
        SaslOptions.Enabled options = enabled.get(name);
        if (options == null) {
            authentication.fail(
                    new LoginFailure("the mechanism " + name + " is not among " + enabled.keySet()),
                    () -> handshake.answer(Errors.UNSUPPORTED_SASL_MECHANISM, enabled.keySet()));
        } else if (session != null && handshake.bareTokens()) {
            authentication.fail(
                    new LoginFailure("re-authentication needs SaslHandshake v1"),
                    () -> handshake.answer(Errors.ILLEGAL_SASL_STATE, enabled.keySet()));
        } else {
            Conversation conversation =
                    options.mechanism().start(connection.caller().address(), peer);
            attempt = new Attempt(name, options, conversation, handshake.bareTokens());
            authentication.enter(State.SASL_TOKENS);
            handshake.answer(Errors.NONE, enabled.keySet());
        }
    }

    private void continueLogin(Attempt current, RequestFrame frame) {
        if (!current.bareTokens() && !frame.isOf(ApiKeys.SASL_AUTHENTICATE)) {
            authentication.fail(
                    new LoginFailure("the client sent another request in the middle of its login"),
                    wire.illegalState(frame));
            return;
        }
        if (frame.length() > listener.security().settings().getInt("sasl.server.max.receive.size")) {
            throw new InvalidRequestException("a SASL message above sasl.server.max.receive.size");
        }
        Optional<String> unavailable = current.options().mechanism().unavailable();
        if (unavailable.isPresent()) {
            authentication.fail(new LoginFailure(unavailable.get()), () -> {});
            return;
        }
        SaslWire.Token token = current.bareTokens() ? wire.bareToken(frame) : wire.token(frame);
        authentication.enter(State.VERIFYING);
        frame.retain(); // A queued token counts against its memory budget.
        try {
            listener.checks(current.mechanism()).submit(connection.caller().address(), () -> {
                try {
                    return !connection.isOpen() || verify(current, token);
                } finally {
                    frame.release();
                }
            });
        } catch (RejectedExecutionException full) {
            frame.release();
            // Clients retry after a disconnect, but not after an authentication error.
            throw new InvalidRequestException("too many logins are waiting to be verified", full);
        }
    }

    /** Runs on the verifier's thread and passes the result to the event loop. Returns false if the login has failed. */
    private boolean verify(Attempt current, SaslWire.Token token) {
        boolean accepted = false;
        Runnable next;
        try {
            byte[] challenge = current.conversation().respond(token.request().authBytes());
            accepted = current.conversation().pendingFailure().isEmpty();
            next = () -> verified(current, token, challenge);
        } catch (LoginFailure failure) {
            next = () -> refuse(current, token, failure);
        } catch (RuntimeException | StackOverflowError e) {
            // The mechanisms parse with recursive regular expressions. An exception's message may quote a secret.
            next = () -> refuse(
                    current,
                    token,
                    new LoginFailure("the SASL message caused " + e.getClass().getName()));
        }
        connection.eventLoop().execute(next);
        return accepted;
    }

    private void verified(Attempt current, SaslWire.Token token, byte[] challenge) {
        Optional<Login> login = current.conversation().login();
        if (login.isEmpty()) {
            Runnable next = () -> {
                token.answer(challenge, 0);
                authentication.enter(State.SASL_TOKENS);
                connection.resume();
            };
            current.conversation()
                    .pendingFailure()
                    .ifPresentOrElse(failure -> authentication.delay(failure, next), next);
        } else if (session != null
                && !(session.mechanism().equals(current.mechanism())
                        && session.login().principal().equals(login.get().principal()))) {
            refuse(
                    current,
                    token,
                    new LoginFailure("re-authentication must not change the mechanism or the principal"));
        } else {
            long lifetimeMs = openSession(current, login.get());
            if (!current.bareTokens() || current.options().mechanism().confirmsBareTokens()) {
                token.answer(challenge, lifetimeMs);
            }
            connection.resume();
        }
    }

    /** Returns the session's lifetime in milliseconds. */
    private long openSession(Attempt current, Login login) {
        if (session == null && disconnectsRemoved()) {
            connection.schedule(this::closeIfRemoved, REMOVAL_CHECK_MS);
        }
        long lifetimeMs = login.sessionLifetimeMs(current.options().maxReauthMs(), System.currentTimeMillis());
        session = new Session(current.mechanism(), login, System.nanoTime(), lifetimeMs);
        attempt = null;
        authentication.succeed(login);
        return lifetimeMs;
    }

    private void refuse(Attempt current, SaslWire.Token token, LoginFailure failure) {
        authentication.fail(failure, () -> {
            if (failure.isUndecided()) {
                connection.closeNow();
            } else {
                token.refuse(current.options().mechanism().failureMessage());
            }
        });
    }

    private void closeIfRemoved() {
        if (isRemoved(Objects.requireNonNull(session))) {
            authentication.expire(REMOVED);
        } else {
            connection.schedule(this::closeIfRemoved, REMOVAL_CHECK_MS);
        }
    }

    private boolean disconnectsRemoved() {
        return listener.security().settings().getBoolean("ottla.sasl.disconnect.removed.users");
    }

    private boolean isRemoved(Session current) {
        SaslOptions.Enabled options = enabled().get(current.mechanism());
        return options == null || !options.mechanism().knows(current.login());
    }

    private Map<String, SaslOptions.Enabled> enabled() {
        return listener.security().sasl().orElseThrow().enabled();
    }
}
