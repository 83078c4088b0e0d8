package io.ottla.web.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.Uri;
import org.junit.jupiter.api.Test;

class PassedCallTest {
    private static final String URL = "http://10.0.0.3:8080";
    private static final String PATH = "/v3/groups/a%2Fb/records?timeout_ms=1&x=%20y";
    private static final long NOW = 1_000_000;
    private static final long MINUTE = 60_000;

    private final NodeKey key = NodeKey.random();
    private final HttpHeader header =
            PassedCall.header(key, HttpMethods.GET, Uri.create(URL + PATH), "User:alice", NOW);

    @Test
    void tellsTheOtherNodeWhoCallsWhateverNameThatNodeWasCalledBy() {
        HttpRequest received = HttpRequest.GET("http://node-3.example" + PATH).addHeader(header);

        assertThat(PassedCall.isOne(received)).isTrue();
        assertThat(PassedCall.principal(key, received, NOW + 1)).contains("User:alice");
    }

    @Test
    void isWorthNothingForAnotherCallOrLaterOrUnderAnotherKey() {
        HttpRequest received = HttpRequest.GET(URL + PATH).addHeader(header);

        assertThat(PassedCall.principal(key, received.withMethod(HttpMethods.DELETE), NOW))
                .isEmpty();
        assertThat(PassedCall.principal(key, received.withUri(URL + "/v3/groups"), NOW))
                .isEmpty();
        assertThat(PassedCall.principal(key, received.withUri(URL + PATH + "z"), NOW))
                .isEmpty();
        assertThat(PassedCall.principal(key, received, NOW + MINUTE + 1)).isEmpty();
        assertThat(PassedCall.principal(NodeKey.random(), received, NOW)).isEmpty();
    }

    @Test
    void nonsenseIsNobody() {
        for (String value : new String[] {"", ".", "x", "?.?", "YQ.YQ"}) {
            HttpRequest received = HttpRequest.GET(URL + PATH)
                    .addHeader(akka.http.javadsl.model.headers.RawHeader.create(header.name(), value));

            assertThat(PassedCall.principal(key, received, NOW)).as(value).isEmpty();
        }
    }
}
