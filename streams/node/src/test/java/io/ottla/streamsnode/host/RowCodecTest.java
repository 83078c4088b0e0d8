package io.ottla.streamsnode.host;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.streams.store.StoreReader;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.state.StateSerdes;
import org.junit.jupiter.api.Test;

class RowCodecTest {
    private static JsonNode value(Deserializer<String> custom, boolean threadSafe) {
        var serdes = new StateSerdes<>("topic", Serdes.String(), Serdes.serdeFrom(new StringSerializer(), custom));
        Bytes bytes = Bytes.wrap("[1]".getBytes(UTF_8));
        return new RowCodec(serdes, false, threadSafe)
                .json(new StoreReader.Row(bytes, null, bytes, -1), 0)
                .path("value");
    }

    @Test
    void aCustomDeserializerIsCalledOnlyIfDeclaredThreadSafe() {
        assertThat(value((topic, bytes) -> "called", false).toString()).isEqualTo("[1]");
        assertThat(value((topic, bytes) -> "called", true).asText()).isEqualTo("called");
    }

    @Test
    void anErrorInADeserializerGivesBase64() {
        Deserializer<String> endless = (topic, bytes) -> {
            throw new StackOverflowError();
        };
        assertThat(value(endless, true).path("base64").asText()).isEqualTo("WzFd");
    }

    @Test
    void aBooleanKeyIsGivenAsItIsShown() {
        var codec = new RowCodec(new StateSerdes<>("topic", Serdes.Boolean(), Serdes.Long()), false, false);
        assertThat(codec.key("true").get()).isEqualTo(new byte[] {1});
        assertThat(codec.key("false").get()).isEqualTo(new byte[] {0});
    }
}
