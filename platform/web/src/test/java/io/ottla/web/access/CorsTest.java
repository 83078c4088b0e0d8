package io.ottla.web.access;

import static org.assertj.core.api.Assertions.assertThat;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.headers.RawHeader;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CorsTest {
    @Test
    void aRefererIsJudgedByItsOrigin() {
        Cors cors = new Cors(Set.of("http://intranet"));
        assertThat(cors.isCrossSite(from("http://intranet/page?q=a"))).isFalse();
        assertThat(cors.isCrossSite(from("http://node:8080/page?q={a|b}"))).isFalse();
        assertThat(cors.isCrossSite(from("http://intranet.example/http://intranet")))
                .isTrue();
        assertThat(new Cors(Set.of("*")).isCrossSite(from("http://site.example/")))
                .isFalse();
    }

    private static HttpRequest from(String page) {
        return HttpRequest.GET("/")
                .addHeader(RawHeader.create("Host", "node:8080"))
                .addHeader(RawHeader.create("Referer", page));
    }
}
