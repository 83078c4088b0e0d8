package io.ottla.server.options;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsFileTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"server.properties,UTF-16", "SERVER.PROPERTIES,UTF-8", "kafka.conf,ISO-8859-1", "broker,x-UTF-16LE-BOM"
    })
    void readsPropertiesOfAnyNameAndEncoding(String name, String charset) throws IOException {
        Path file = Files.write(
                folder.resolve(name), "broker.rack=Zürich\r\nlisteners=PLAINTEXT://:9092\r\n".getBytes(charset));

        assertThat(SettingsFile.read(file))
                .isEqualTo(Map.of("broker.rack", "Zürich", "listeners", "PLAINTEXT://:9092"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"node.conf", "node.txt"})
    void readsHoconOfAnyName(String name) throws IOException {
        Path file = Files.writeString(folder.resolve(name), "\uFEFFnum { partitions = 4 }");

        assertThat(SettingsFile.read(file)).isEqualTo(Map.of("num.partitions", "4"));
    }
}
