package io.ottla.protocol.outbound.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.NotUsed;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.stream.javadsl.BidiFlow;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import io.ottla.protocol.Sizes;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class LoginStageTest {
    private static final ActorTestKit KIT = ActorTestKit.create();
    private static final String MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule";
    private static final ByteString REQUEST =
            new WireCodec(ApiKeys.METADATA, (short) 4).encode("test", 7, new MetadataRequestData());

    private final List<String> seen = new CopyOnWriteArrayList<>();
    private final AtomicLong nanos = new AtomicLong();

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    @Test
    void logsInAgainBeforeTheSessionExpires() throws Exception {
        ByteString responses = sendTwoRequests(broker(2), "secret", Duration.ofMinutes(1));

        assertThat(String.join(" ", seen))
                .isEqualTo("ApiVersions0 SaslHandshake1 SaslAuthenticate1 Metadata4"
                        + " SaslHandshake1 SaslAuthenticate1 Metadata4");
        FrameCounter counter = new FrameCounter();
        counter.count(responses);
        assertThat(counter.completeFrames()).isEqualTo(2);
    }

    @Test
    void usesTheVersionsOfKafka21() throws Exception {
        sendTwoRequests(broker(0), "secret", Duration.ofMinutes(1));

        assertThat(String.join(" ", seen))
                .isEqualTo("ApiVersions0 SaslHandshake1 SaslAuthenticate0 Metadata4 Metadata4");
    }

    @Test
    void sendsNoRequestAfterARefusal() {
        assertThatThrownBy(() -> sendTwoRequests(broker(2), "wrong", Duration.ofMinutes(1)))
                .hasCauseInstanceOf(SaslAuthenticationException.class);
        assertThat(seen).doesNotContain("Metadata4");
    }

    @Test
    void failsOnSilenceAndOnAnotherProtocol() {
        Flow<ByteString, ByteString, NotUsed> echo = Flow.of(ByteString.class);
        assertThatThrownBy(() -> sendTwoRequests(echo.filter(any -> false), "secret", Duration.ofMillis(50)))
                .hasMessageContaining("timed out after 50 ms");
        assertThatThrownBy(() -> sendTwoRequests(
                        echo.map(any -> ByteString.fromString("HTTP/1.1")), "secret", Duration.ofMinutes(1)))
                .hasMessageContaining("not a Kafka response");
    }

    @Test
    void takesLoginResponsesUpToTheLimit() throws Exception {
        Sizes.ofLimit("outbound.connection.LoginStage", "MAX_LOGIN_BYTES", (bytes, within) -> {
            seen.clear();
            if (within) {
                sendTwoRequests(broker(0, bytes), "secret", Duration.ofMinutes(1));
                assertThat(seen).endsWith("SaslAuthenticate0", "Metadata4", "Metadata4");
            } else {
                assertThatThrownBy(() -> sendTwoRequests(broker(0, bytes), "secret", Duration.ofMinutes(1)))
                        .hasMessageContaining("not a Kafka response");
                assertThat(seen).containsExactly("ApiVersions0");
            }
        });
    }

    @Test
    void refusesBadSettingsWithoutQuotingSecrets() {
        assertThatThrownBy(() -> KafkaConnector.of(Map.of("security.protocol", "SASL_PLAINTEXT")))
                .hasMessageContainingAll("sasl.mechanism is GSSAPI", "Krb5LoginModule");
        for (String jaas : List.of(MODULE + " required password hunter2", "example.OtherModule required;")) {
            assertThatThrownBy(() -> mechanism(jaas))
                    .hasMessageContaining("sasl.jaas.config")
                    .hasMessageNotContaining("hunter2")
                    .hasNoCause();
        }
    }

    private static SaslMechanism mechanism(String jaas) {
        return new JaasMechanism(new ConfigDef()
                .withClientSaslSupport()
                .parse(Map.of("sasl.mechanism", "PLAIN", "sasl.jaas.config", jaas)));
    }

    private ByteString sendTwoRequests(Flow<ByteString, ByteString, NotUsed> broker, String password, Duration timeout)
            throws Exception {
        SaslMechanism plain = mechanism(MODULE + " required username=\"alice\" password=\"" + password + "\";");
        try {
            return Source.from(List.of(REQUEST, REQUEST))
                    .via(BidiFlow.fromGraph(new LoginStage<>(
                                    Carrier.AKKA, plain, null, "broker", timeout, Runnable::run, nanos::get))
                            .join(broker))
                    .runFold(ByteString.emptyByteString(), (all, more) -> all.concat(more), KIT.system())
                    .toCompletableFuture()
                    .get(60, TimeUnit.SECONDS);
        } finally {
            plain.close();
        }
    }

    private Flow<ByteString, ByteString, NotUsed> broker(int authenticateVersion) {
        return broker(authenticateVersion, 0);
    }

    /** Sessions last 1,000 ms and a Metadata request takes 900 ms. Responses are padded with zeros and split inside their length. */
    private Flow<ByteString, ByteString, NotUsed> broker(int authenticateVersion, int leastBytes) {
        return Flow.of(ByteString.class).<ByteString>mapConcat(request -> {
            RequestHeader header = RequestHeader.parse(request.drop(4).toByteBuffer());
            seen.add(header.apiKey().name + header.apiVersion());
            ByteBuffer body = RequestUtils.serialize(
                    new ResponseHeaderData().setCorrelationId(header.correlationId()),
                    (short) 0,
                    answer(header.apiKey(), request, authenticateVersion),
                    header.apiVersion());
            int length = Math.max(leastBytes, body.remaining());
            ByteString frame = ByteString.fromArray(
                    ByteBuffer.allocate(4 + length).putInt(length).put(body).array());
            return List.of(frame.take(3), frame.drop(3));
        });
    }

    private ApiMessage answer(ApiKeys api, ByteString request, int authenticateVersion) {
        return switch (api) {
            case API_VERSIONS -> {
                ApiVersionsResponseData versions = new ApiVersionsResponseData();
                versions.apiKeys()
                        .add(new ApiVersionsResponseData.ApiVersion()
                                .setApiKey(ApiKeys.SASL_AUTHENTICATE.id)
                                .setMaxVersion((short) authenticateVersion));
                yield versions;
            }
            case SASL_HANDSHAKE -> new SaslHandshakeResponseData();
            case SASL_AUTHENTICATE ->
                request.utf8String().endsWith("\0alice\0secret")
                        ? new SaslAuthenticateResponseData().setSessionLifetimeMs(authenticateVersion == 0 ? 0 : 1_000)
                        : new SaslAuthenticateResponseData().setErrorCode(Errors.SASL_AUTHENTICATION_FAILED.code());
            default -> {
                nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(900));
                yield new MetadataResponseData();
            }
        };
    }
}
