package io.ottla.protocol.api.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.access.Caller;
import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.security.SecurityEvent;
import io.ottla.protocol.Sizes;
import io.ottla.protocol.api.TestBroker;
import java.net.InetAddress;
import java.util.Collections;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData;
import org.apache.kafka.common.message.CreateDelegationTokenResponseData;
import org.apache.kafka.common.message.DescribeDelegationTokenRequestData;
import org.apache.kafka.common.message.DescribeDelegationTokenResponseData;
import org.apache.kafka.common.message.ExpireDelegationTokenRequestData;
import org.apache.kafka.common.message.RenewDelegationTokenRequestData;
import org.apache.kafka.common.message.RenewDelegationTokenResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DelegationTokenHandlersTest {
    private final TestBroker node = TestBroker.start().with("delegation.token.secret.key", "key");

    @BeforeEach
    void start() {
        node.publish(new MetadataEvent.ClusterLevelRaised(5));
        logIn("alice", false);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void tokenIsRenewedUpToItsLifetimeAndExpired(int version) {
        var token = node.ask(
                new CreateDelegationTokenHandler(node.broker()),
                version,
                new CreateDelegationTokenRequestData().setMaxLifetimeMs(600_000));

        assertThat(token.maxTimestampMs() - token.issueTimestampMs()).isEqualTo(600_000);
        assertThat(describe(version).tokens().get(0).hmac()).isEqualTo(token.hmac());
        assertThat(renew(token.hmac()).expiryTimestampMs()).isEqualTo(token.maxTimestampMs());

        node.ask(
                new ExpireDelegationTokenHandler(node.broker()),
                2,
                new ExpireDelegationTokenRequestData().setHmac(token.hmac()).setExpiryTimePeriodMs(-1));
        assertThat(renew(token.hmac()).errorCode()).isEqualTo(Errors.DELEGATION_TOKEN_NOT_FOUND.code());
    }

    @Test
    void expiredTokenIsNotRenewed() {
        var token = create("User", "alice");
        node.publish(new MetadataEvent.SecurityChanged(new SecurityEvent.TokenRenewed(token.tokenId(), 1)));

        assertThat(renew(token.hmac()).errorCode()).isEqualTo(Errors.DELEGATION_TOKEN_EXPIRED.code());
    }

    @Test
    void otherUsersNeedRights() {
        var token = create("User", "alice");
        Resource alice = new Resource(Resource.Type.USER, "User:alice");
        logIn("bob", false);
        node.denying(Operation.DESCRIBE, new Resource(Resource.Type.DELEGATION_TOKEN, token.tokenId()));
        assertThat(describe(3).tokens()).hasSize(1);

        node.denying(Operation.DESCRIBE_TOKENS, alice).denying(Operation.CREATE_TOKENS, alice);

        assertThat(describe(3).tokens()).isEmpty();
        assertThat(renew(token.hmac()).errorCode()).isEqualTo(Errors.DELEGATION_TOKEN_OWNER_MISMATCH.code());
        assertThat(create("User", "alice").errorCode()).isEqualTo(Errors.DELEGATION_TOKEN_AUTHORIZATION_FAILED.code());
    }

    @Test
    void nobodyGetsATokenOfANode() {
        assertThat(create(Caller.NODE_TYPE, "1").errorCode()).isEqualTo(Errors.INVALID_PRINCIPAL_TYPE.code());
    }

    @Test
    void tokenLoginGetsNoFurtherToken() {
        logIn("alice", true);

        assertThat(create("User", "alice").errorCode()).isEqualTo(Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED.code());
    }

    @Test
    void refusesTooManyRenewers() {
        var renewer = new CreateDelegationTokenRequestData.CreatableRenewers()
                .setPrincipalType("User")
                .setPrincipalName("b");
        var request = new CreateDelegationTokenRequestData().setRenewers(Collections.nCopies(33, renewer));

        assertThat(node.ask(new CreateDelegationTokenHandler(node.broker()), 2, request)
                        .errorCode())
                .isEqualTo(Errors.INVALID_REQUEST.code());
    }

    @ParameterizedTest
    @CsvSource({
        "admin, -1, NONE",
        "admin, 1000, DELEGATION_TOKEN_OWNER_MISMATCH",
        "bob, -1, DELEGATION_TOKEN_OWNER_MISMATCH"
    })
    void administratorRemovesAnyTokenButDoesNotExtendIt(String user, long periodMs, Errors expected) {
        node.with("authorizer.class.name", "kafka.security.authorizer.AclAuthorizer")
                .with("super.users", "User:admin");
        var request = new ExpireDelegationTokenRequestData()
                .setHmac(create("User", "alice").hmac())
                .setExpiryTimePeriodMs(periodMs);
        logIn(user, false);

        assertThat(node.ask(new ExpireDelegationTokenHandler(node.broker()), 2, request)
                        .errorCode())
                .isEqualTo(expected.code());
    }

    @Test
    void takesRenewersAndTheirNamesUpToExactlyTheirLimits() throws Exception {
        Sizes.ofLimit(
                "api.security.DelegationTokens",
                "MAX_RENEWERS",
                (count, within) -> assertThat(
                                acceptsRenewers(IntStream.range(0, count).mapToObj(i -> "r" + i)))
                        .as("%d renewers", count)
                        .isEqualTo(within));
        Sizes.ofLimit(
                "api.security.DelegationTokens",
                "MAX_PRINCIPAL_CHARACTERS",
                (chars, within) -> assertThat(
                                acceptsRenewers(Stream.of("r".repeat(chars - "User:aliceUser:".length()))))
                        .as("%d characters", chars)
                        .isEqualTo(within));
    }

    private boolean acceptsRenewers(Stream<String> names) {
        var request = new CreateDelegationTokenRequestData()
                .setRenewers(names.map(name -> new CreateDelegationTokenRequestData.CreatableRenewers()
                                .setPrincipalType("User")
                                .setPrincipalName(name))
                        .toList());
        return node.ask(new CreateDelegationTokenHandler(node.broker()), 2, request)
                        .errorCode()
                == Errors.NONE.code();
    }

    private void logIn(String user, boolean byToken) {
        node.caller = new Caller(
                new KafkaPrincipal("User", user, byToken),
                InetAddress.getLoopbackAddress(),
                "SASL",
                SecurityProtocol.SASL_SSL);
    }

    private CreateDelegationTokenResponseData create(String type, String owner) {
        return node.ask(
                new CreateDelegationTokenHandler(node.broker()),
                3,
                new CreateDelegationTokenRequestData()
                        .setOwnerPrincipalType(type)
                        .setOwnerPrincipalName(owner));
    }

    private RenewDelegationTokenResponseData renew(byte[] hmac) {
        return node.ask(
                new RenewDelegationTokenHandler(node.broker()),
                2,
                new RenewDelegationTokenRequestData().setHmac(hmac).setRenewPeriodMs(Long.MAX_VALUE));
    }

    private DescribeDelegationTokenResponseData describe(int version) {
        return node.ask(
                new DescribeDelegationTokenHandler(node.broker()),
                version,
                new DescribeDelegationTokenRequestData().setOwners(null));
    }
}
