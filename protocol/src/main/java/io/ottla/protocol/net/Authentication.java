package io.ottla.protocol.net;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.ottla.actors.access.Caller;
import io.ottla.protocol.api.ClientConnection;
import io.ottla.protocol.listener.ListenerSecurity;
import io.ottla.protocol.metrics.AuthenticationMetrics;
import io.ottla.protocol.net.frames.FrameSource;
import io.ottla.protocol.net.frames.LoginFrames;
import io.ottla.protocol.net.frames.RequestFrame;
import io.ottla.protocol.net.responses.SliceCopier;
import io.ottla.protocol.sasl.Login;
import io.ottla.protocol.sasl.LoginFailure;
import io.ottla.protocol.tls.ServerTls;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Establishes who is at the other end of a secured connection. No request but ApiVersions reaches a handler unless the
 * state is AUTHENTICATED. Confined to the event loop.
 *
 * <pre>
 *   TLS_HANDSHAKE --> SASL_HANDSHAKE --> SASL_TOKENS &lt;--> VERIFYING --> AUTHENTICATED     any state --> FAILED
 *                                             ^------- re-authentication -------+
 * </pre>
 *
 * <p>A listener without TLS starts at SASL_HANDSHAKE. One without SASL goes from TLS_HANDSHAKE to AUTHENTICATED.
 */
final class Authentication {
    enum State {
        TLS_HANDSHAKE,
        SASL_HANDSHAKE,
        SASL_TOKENS,
        VERIFYING,
        AUTHENTICATED,
        FAILED
    }

    private final PortContext port;
    private final Channel channel;
    private final Connection connection;
    private final SecuredListener listener;
    private final ListenerSecurity security;
    private final AuthenticationMetrics metrics;
    private final LoginFrames frames;
    private @Nullable SaslSession sasl;
    private ClientConnection.Cancellable timeout = () -> {};
    private State state = State.TLS_HANDSHAKE;
    private boolean identified;
    private boolean reported;

    Authentication(PortContext port, Channel channel, Connection connection, SecuredListener listener) {
        this.port = port;
        this.channel = channel;
        this.connection = connection;
        this.listener = listener;
        this.security = listener.security();
        this.metrics = port.metrics().authentication(connection.caller().listener());
        this.frames =
                new LoginFrames(listener.loginMemory(), security.settings().getInt("sasl.server.max.receive.size"));
    }

    /** Adds TLS to the pipeline and starts the time limit. */
    void start() {
        listener.pending()
                .add(connection.caller().address(), this)
                .ifPresent(evicted -> evicted.connection
                        .eventLoop()
                        .execute(() -> evicted.abandon(
                                "too many connections are unauthenticated (ottla.authentication.max.pending)")));
        channel.closeFuture().addListener(closed -> {
            listener.pending().remove(connection.caller().address(), this);
            frames.close();
            if (!identified) {
                state = State.FAILED;
            }
        });
        long timeoutMs = security.settings().getLong("ottla.authentication.timeout.ms");
        timeout =
                connection.schedule(() -> abandon("timed out after " + timeoutMs + " ms in state " + state), timeoutMs);
        security.tls().ifPresentOrElse(this::startTls, () -> startSasl(Optional.empty()));
    }

    private void startTls(ServerTls tls) {
        SslHandler handler = tls.newHandler(channel.alloc());
        RenegotiationGuard guard = new RenegotiationGuard(handler, () -> close("TLS renegotiation is not supported"));
        channel.pipeline().addFirst(guard, handler, new SliceCopier(channel, port.responseMemory()));
        handler.handshakeFuture().addListener(done -> {
            Throwable cause = done.cause();
            if (cause == null) {
                tlsEstablished(tls, handler.engine().getSession());
            } else {
                // The handler sends its alert and closes.
                state = State.FAILED;
                TlsHandshakes.failureReason(cause).ifPresent(this::report);
            }
        });
    }

    private void tlsEstablished(ServerTls tls, SSLSession session) {
        try {
            Optional<X509Certificate> peer = TlsHandshakes.peer(tls, session);
            if (security.sasl().isPresent()) {
                startSasl(peer);
            } else {
                succeed(Login.of(TlsHandshakes.principal(tls, peer)));
            }
            connection.eventLoop().execute(connection::resume);
        } catch (LoginFailure failure) {
            fail(failure, () -> {});
        }
    }

    private void startSasl(Optional<X509Certificate> peer) {
        sasl = new SaslSession(this, connection, listener, new SaslWire(port.parser(), channel, connection), peer);
        enter(State.SASL_HANDSHAKE);
    }

    boolean isAuthenticated() {
        return state == State.AUTHENTICATED;
    }

    /** FAILED is final. */
    void enter(State next) {
        if (state != State.FAILED) {
            state = next;
            listener.pending().progress(connection.caller().address(), this);
        }
    }

    /** Whether the client has authenticated at least once. */
    boolean isIdentified() {
        return identified;
    }

    /** The decoder of the next frame: {@code requests} once the client is identified. */
    FrameSource decoder(FrameSource requests) {
        return identified ? requests : frames;
    }

    /** An unidentified client gets one response at a time. */
    boolean mayRead(int unfinishedRequests) {
        return switch (state) {
            case AUTHENTICATED -> true;
            case SASL_HANDSHAKE, SASL_TOKENS -> identified || unfinishedRequests == 0;
            case TLS_HANDSHAKE, VERIFYING, FAILED -> false;
        };
    }

    /** Returns true if the frame goes to its handler; otherwise it has been dealt with. */
    boolean admits(RequestFrame frame) {
        return sasl == null ? state == State.AUTHENTICATED : sasl.admits(frame);
    }

    void succeed(Login login) {
        metrics.count(
                identified
                        ? AuthenticationMetrics.Outcome.SUCCESSFUL_REAUTHENTICATION
                        : AuthenticationMetrics.Outcome.SUCCESSFUL_AUTHENTICATION);
        Caller before = connection.caller();
        connection.identify(new Caller(
                login.principal(), before.address(), before.listener(), security.protocol(), login.groups()));
        identified = true;
        timeout.cancel();
        listener.pending().remove(connection.caller().address(), this);
        enter(State.AUTHENTICATED);
    }

    /** Reads nothing more. After the failure delay it answers and closes. */
    void fail(LoginFailure failure, Runnable answer) {
        state = State.FAILED;
        delay(failure, () -> {
            answer.run();
            connection.drain();
        });
    }

    /** Reports the failure now and runs the task after the failure delay. */
    void delay(LoginFailure failure, Runnable task) {
        report(failure);
        connection.schedule(task, security.settings().getLong("connection.failed.authentication.delay.ms"));
    }

    /** Closes a connection whose session has ended. */
    void expire(String reason) {
        metrics.count(AuthenticationMetrics.Outcome.EXPIRED_CONNECTIONS_KILLED);
        close(reason);
    }

    private void close(String reason) {
        state = State.FAILED;
        listener.warnings()
                .warn(
                        System.nanoTime(),
                        "closing connection " + connection.id() + " of "
                                + connection.caller().principal() + ": " + reason);
        connection.closeAfterReplies();
    }

    private void abandon(String reason) {
        if (!identified) {
            state = State.FAILED;
            report(new LoginFailure(reason));
            connection.closeNow();
        }
    }

    private void report(LoginFailure failure) {
        if (!reported) {
            reported = true;
            metrics.count(
                    identified
                            ? AuthenticationMetrics.Outcome.FAILED_REAUTHENTICATION
                            : AuthenticationMetrics.Outcome.FAILED_AUTHENTICATION);
            listener.warnings()
                    .warn(
                            System.nanoTime(),
                            "authentication failed listener="
                                    + connection.caller().listener() + " connection=" + connection.id() + ": "
                                    + failure.getMessage());
        }
    }
}
