package io.ottla.web.access;

import static org.assertj.core.api.Assertions.assertThat;

import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.headers.Authorization;
import io.ottla.web.peer.NodeKey;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StreamTicketsTest {
    private static final long NOW_MS = 1_800_000_000_000L;
    private static final Authorization LOGIN = Authorization.basic("alice", "secret");

    private final NodeKey key = NodeKey.random();
    private final String ticket = StreamTickets.issue(
            key,
            HttpRequest.POST("/topics/orders/records:ticket?key=a%2Bb+c&notices=true")
                    .addHeader(LOGIN),
            NOW_MS);

    @Test
    void itStandsForTheLoginOnItsStreamAtAnyPosition() {
        HttpRequest request = redeem("/topics/orders/records?notices=true&last_event_id=0:7&key=a%2Bb%20c", NOW_MS)
                .orElseThrow();

        assertThat(request.getHeader("Authorization").map(HttpHeader::value)).contains(LOGIN.value());
        assertThat(request.getUri().query().toMap())
                .containsOnlyKeys("notices", "last_event_id", "key")
                .containsEntry("key", "a+b c");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/topics/payments/records?key=a%2Bb+c&notices=true",
                "/topics/orders/records?key=b&notices=true",
                "/topics/orders/records?notices=true",
                "/topics/orders/records?key=b&key=a%2Bb+c&notices=true",
                "/topics/orders/records?key=a%2Bb+c&notices=true&isolation_level=read_uncommitted"
            })
    void itOpensNoOtherStream(String target) {
        assertThat(redeem(target, NOW_MS)).isEmpty();
    }

    @Test
    void itExpires() {
        String target = "/topics/orders/records?key=a%2Bb+c&notices=true";

        assertThat(redeem(target, NOW_MS + StreamTickets.LIFE.toMillis())).isPresent();
        assertThat(redeem(target, NOW_MS + StreamTickets.LIFE.toMillis() + 1)).isEmpty();
    }

    @Test
    void aPartOfItOrAnotherClustersTicketIsNone() {
        String target = "/topics/orders/records?key=a%2Bb+c&notices=true&ticket=";

        assertThat(StreamTickets.redeem(NodeKey.random(), HttpRequest.GET(target + ticket), NOW_MS))
                .isEmpty();
        IntStream.range(0, ticket.length() - 1)
                .forEach(length -> assertThat(StreamTickets.redeem(
                                key, HttpRequest.GET(target + ticket.substring(0, length)), NOW_MS))
                        .isEmpty());
    }

    @Test
    void itIsNoLoginForWriting() {
        assertThat(StreamTickets.isIn(HttpRequest.GET("/topics/orders/records?ticket=" + ticket)))
                .isTrue();
        assertThat(StreamTickets.isIn(HttpRequest.POST("/topics/orders/records?ticket=" + ticket)))
                .isFalse();
    }

    private Optional<HttpRequest> redeem(String target, long nowMs) {
        return StreamTickets.redeem(key, HttpRequest.GET(target + "&ticket=" + ticket), nowMs);
    }
}
