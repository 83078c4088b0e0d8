package io.ottla.web.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import akka.util.ByteString;
import org.junit.jupiter.api.Test;

class JsonValuesTest {
    @Test
    void countsValuesButNotTheTextOfStrings() {
        assertThat(JsonValues.exceed(ByteString.fromString("[{},{}]"), 4)).isFalse();
        assertThat(JsonValues.exceed(ByteString.fromString("[{},{},1]"), 4)).isTrue();
        assertThat(JsonValues.exceed(ByteString.fromString("[\"{\\\",[[,,,\"]"), 1))
                .isFalse();
        assertThat(JsonValues.exceed(ByteString.fromString("[\"\\\\\",1,2]"), 2))
                .isTrue();
    }
}
