package io.ottla.protocol.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.protocol.listener.ListenerSecurity;
import io.ottla.protocol.metrics.AuthenticationMetrics;
import io.ottla.protocol.sasl.Login;
import io.ottla.protocol.sasl.LoginFailure;
import io.ottla.protocol.sasl.PasswordLogin;
import io.ottla.protocol.sasl.SaslOptions;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AuthenticationTest extends ConnectionFixture {
    private final Set<String> users = new HashSet<>(Set.of("alice", "bob"));
    private long expiresAtMs = Login.NEVER;
    private SecuredListener listener;

    @BeforeEach
    void requireSasl() {
        PasswordLogin passwords = new PasswordLogin() {
            @Override
            public Login check(String user, String password, Optional<X509Certificate> peer) throws LoginFailure {
                if (!password.equals("right")) {
                    throw new LoginFailure("wrong password");
                }
                return new Login(new KafkaPrincipal("User", user), expiresAtMs, Optional.empty());
            }

            @Override
            public boolean knows(String user) {
                return users.contains(user);
            }
        };
        ListenerSecurity security = new ListenerSecurity(
                BrokerSettings.of(Map.of("ottla.authentication.max.pending", "1")),
                Optional.empty(),
                Optional.of(SaslOptions.plain(passwords)));
        listener = new SecuredListener(() -> security, () -> Runnable::run);
        channel.freezeTime();
        connection.secure(listener);
    }

    @Test
    void servesAsTheUserAfterTheLogin() {
        logIn("alice");
        pass(60_000);
        askMetadata();

        assertThat(metadata.asked(0).context().caller().principal()).hasToString("User:alice");
        assertThat(total(AuthenticationMetrics.Outcome.SUCCESSFUL_AUTHENTICATION))
                .isEqualTo(1);
    }

    @Test
    void takesBareTokensAfterHandshakeVersionZero() {
        handshake(0);
        channel.writeInbound(Frames.framed(UTF_8.encode("\0alice\0right")));
        pass(0);
        ByteBuf answer = channel.readOutbound();
        assertThat(answer.readInt()).isZero();
        answer.release();

        askMetadata();
        assertThat(metadata.count()).isEqualTo(1);
    }

    @Test
    void servesOnlyApiVersionsBeforeTheHandshake() {
        send(new ApiVersionsRequestData(), 0, 1);
        versions.asked(0).reply().complete(new ApiVersionsResponseData());
        receive(1, (short) 0, new ApiVersionsResponseData(), (short) 0);

        askMetadata();
        assertClosedUnserved();
        assertThat(channel.outboundMessages()).isEmpty();
    }

    @Test
    void refusesAnotherRequestInTheMiddleOfALogin() {
        handshake(1);
        send(new ApiVersionsRequestData(), 0, 2);
        assertClosedUnserved();

        ApiVersionsResponseData response = new ApiVersionsResponseData();
        receive(2, (short) 0, response, (short) 0);
        assertThat(response.errorCode()).isEqualTo(Errors.ILLEGAL_SASL_STATE.code());
    }

    @Test
    void answersAWrongMechanismWithTheEnabledOnes() {
        send(new SaslHandshakeRequestData().setMechanism("GSSAPI"), 1, 1);
        assertClosedUnserved();

        SaslHandshakeResponseData response = new SaslHandshakeResponseData();
        receive(1, (short) 0, response, (short) 1);
        assertThat(response.errorCode()).isEqualTo(Errors.UNSUPPORTED_SASL_MECHANISM.code());
        assertThat(response.mechanisms()).containsExactly("PLAIN");
    }

    @Test
    void delaysARefusalAndServesNothingBehindIt() {
        handshake(1);
        sendPassword("alice", "wrong");
        askMetadata();
        pass(99);
        assertThat(channel.outboundMessages()).isEmpty();

        assertClosedUnserved();
        assertThat(loginError()).isEqualTo(Errors.SASL_AUTHENTICATION_FAILED);
        assertThat(total(AuthenticationMetrics.Outcome.FAILED_AUTHENTICATION)).isEqualTo(1);
    }

    @Test
    void reauthenticatesOnlyAsTheSamePrincipal() {
        logIn("alice");
        logIn("alice");
        handshake(1);
        sendPassword("bob", "right");

        assertClosedUnserved();
        assertThat(loginError()).isEqualTo(Errors.SASL_AUTHENTICATION_FAILED);
        assertThat(total(AuthenticationMetrics.Outcome.SUCCESSFUL_REAUTHENTICATION))
                .isEqualTo(1);
    }

    @Test
    void closesAnExpiredSessionAtItsNextRequest() {
        expiresAtMs = 1;
        logIn("alice");
        long loggedInNanos = System.nanoTime();
        await().until(() -> System.nanoTime() - loggedInNanos > 1_000_000);

        askMetadata();
        assertClosedUnserved();
    }

    @Test
    void disconnectsARemovedUser() {
        logIn("alice");
        users.remove("alice");
        pass(1_000);
        assertClosedUnserved();
    }

    @Test
    void aRemovedUserGetsNoTokenBeforeTheNextCheck() {
        logIn("alice");
        users.remove("alice");
        send(new CreateDelegationTokenRequestData(), 2, 3);
        assertThat(total(AuthenticationMetrics.Outcome.EXPIRED_CONNECTIONS_KILLED))
                .isOne();
        assertClosedUnserved();
    }

    @Test
    void timesOutHalfALoginAndFreesItsMemory() {
        channel.writeInbound(Unpooled.buffer().writeInt(100_000).writeZero(50_000));
        assertThat(listener.loginMemory().heldBytes()).isPositive();
        assertThat(budgets.heldBytes()).isZero();

        pass(30_000);
        assertClosedUnserved();
        assertThat(listener.loginMemory().heldBytes()).isZero();
    }

    @Test
    void refusesALargeFrameBeforeTheLogin() {
        channel.writeInbound(Unpooled.buffer().writeInt(524_289));
        assertClosedUnserved();
    }

    @Test
    void closesTheOldestUnauthenticatedConnectionForANewOne() {
        EmbeddedChannel newer = new EmbeddedChannel();
        new Connection(port, newer, connection.caller(), "newer").secure(listener);

        assertClosedUnserved();
        assertThat(newer.isOpen()).isTrue();
        newer.close();
    }

    @Test
    void servesNothingUntilTheLongestMuteHasEnded() {
        logIn("alice");
        connection.mute(500);
        connection.mute(100);
        askMetadata();

        pass(499);
        assertThat(metadata.count()).isZero();
        pass(1);
        assertThat(metadata.count()).isEqualTo(1);
    }

    private void logIn(String user) {
        handshake(1);
        sendPassword(user, "right");
        assertThat(loginError()).isEqualTo(Errors.NONE);
    }

    private void handshake(int version) {
        send(new SaslHandshakeRequestData().setMechanism("PLAIN"), version, 1);
        receive(1, (short) 0, new SaslHandshakeResponseData(), (short) version);
    }

    private void sendPassword(String user, String password) {
        send(new SaslAuthenticateRequestData().setAuthBytes(("\0" + user + "\0" + password).getBytes(UTF_8)), 1, 2);
    }

    private Errors loginError() {
        SaslAuthenticateResponseData response = new SaslAuthenticateResponseData();
        receive(2, (short) 0, response, (short) 1);
        return Errors.forCode(response.errorCode());
    }

    private void askMetadata() {
        send(new MetadataRequestData(), 12, 3);
    }

    /** The second round runs the tasks that timers have queued. */
    private void pass(long delayMs) {
        channel.advanceTimeBy(delayMs, TimeUnit.MILLISECONDS);
        channel.runPendingTasks();
        channel.runPendingTasks();
    }

    private void assertClosedUnserved() {
        pass(100);
        assertThat(channel.isOpen()).isFalse();
        assertThat(metadata.count()).isZero();
    }

    private long total(AuthenticationMetrics.Outcome outcome) {
        return metrics.authentication("PLAINTEXT").total(outcome);
    }
}
