package io.ottla.protocol.sasl;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ListenerJaasTest {
    @Test
    void namesWhatIsWrongWithAFileAsAWhole(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("jaas.conf");
        String section = "KafkaServer { a.Module required; };";
        String encoding = "save the file as UTF-8 without a byte order mark";

        assertThat(ListenerJaas.faultOf(file)).contains("the file is missing or cannot be read");
        assertThat(ListenerJaas.faultOf(Files.writeString(file, ""))).contains("the file is empty");
        assertThat(ListenerJaas.faultOf(Files.writeString(file, "\uFEFF" + section)))
                .contains(encoding);
        assertThat(ListenerJaas.faultOf(Files.writeString(file, section, UTF_16)))
                .contains(encoding);
        assertThat(ListenerJaas.faultOf(Files.writeString(file, section))).isEmpty();
    }
}
