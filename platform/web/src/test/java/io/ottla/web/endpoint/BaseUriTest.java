package io.ottla.web.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.headers.RawHeader;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BaseUriTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "X-Forwarded-Proto|https|https://node",
                "X-Forwarded-Host|a.example:81, b|http://a.example:81",
                "X-Forwarded-Port|81|http://node:81",
                "X-Forwarded-Prefix|/kafka/|http://node/kafka",
                "Forwarded|for=x;Proto=https;host=\"[::1]:8\", host=b|https://[::1]:8",
                "X-Forwarded-Host|a/b c|http://node"
            })
    void followsTheHeadersOfAReverseProxy(String name, String value, String expected) {
        assertThat(BaseUri.of(HttpRequest.create("http://node/topics").addHeader(RawHeader.create(name, value))))
                .isEqualTo(expected);
    }
}
