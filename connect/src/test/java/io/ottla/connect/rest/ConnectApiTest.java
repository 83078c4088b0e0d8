package io.ottla.connect.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.http.javadsl.model.AttributeKeys;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.RemoteAddress;
import akka.http.javadsl.model.headers.RawHeader;
import akka.util.ByteString;
import io.ottla.connect.state.ConnectJson;
import io.ottla.web.Caller;
import io.ottla.web.endpoint.Call;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConnectApiTest {
    @Test
    void trustsOnlyLoopbackAndAuthenticatedCallers() {
        HttpRequest unknown = HttpRequest.POST("/connectors");
        assertThat(ConnectApi.isTrusted(unknown)).isFalse();
        assertThat(ConnectApi.isTrusted(Caller.withPrincipal(unknown, "User:alice")))
                .isTrue();
        assertThat(ConnectApi.isTrusted(unknown.addAttribute(
                        AttributeKeys.remoteAddress, RemoteAddress.create(InetAddress.getLoopbackAddress()))))
                .isTrue();
    }

    @Test
    @SuppressWarnings("NullAway") // A description needs only the path and the body.
    void theAuditLogGetsNoSettingButTheClass() {
        String settings = "{\"connector.class\":\"Jdbc\",\"connection.url\":\"hush\",\"topics\":null}";
        String shown = " on resource = \"db\" with connector.class=\"Jdbc\", connection.url=(hidden), topics=(removed)";
        Call call = new Call(HttpRequest.create(), Map.of("connector", "db"), null);
        Request creation =
                new Request(call, ByteString.fromString("{\"name\":\"db\",\"config\":" + settings + "}"), null);
        Request patch = new Request(call, ByteString.fromString(settings), null);

        assertThat(ConnectTrail.creation(creation)).hasToString("change = CreateConnector" + shown);
        assertThat(ConnectTrail.ofSettings("PatchConnector").apply(patch))
                .hasToString("change = PatchConnector" + shown);
    }

    @Test
    void numbersInABodyAreStoredAsKafkaConnectStoresThem() {
        ByteString body = ByteString.fromString("{\"a\": 2.0, \"b\": 1e3, \"c\": 1.50, \"d\": 7}");

        assertThat(ConnectJson.tree(Request.parse(body))).hasToString("{\"a\":2.0,\"b\":1000.0,\"c\":1.5,\"d\":7}");
        assertThat(Request.config(Request.parse(body)))
                .isEqualTo(Map.of("a", "2.0", "b", "1000.0", "c", "1.5", "d", "7"));
    }

    @Test
    void aBodyWithAByteThatIsNotUtf8IsRefusedByName() {
        ByteString body = ByteString.fromString("{\"name\": \"café\", \"tasks.max\": 1}", StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> Request.parse(body)).hasMessageContaining("is not text in UTF-8");
    }

    @Test
    void pageOfAnotherSiteIsNotALoopbackCaller() {
        assertThat(ConnectApi.isTrusted(HttpRequest.POST("/connectors")
                        .addHeader(RawHeader.create("Origin", "https://site.example"))
                        .addAttribute(
                                AttributeKeys.remoteAddress, RemoteAddress.create(InetAddress.getLoopbackAddress()))))
                .isFalse();
    }
}
