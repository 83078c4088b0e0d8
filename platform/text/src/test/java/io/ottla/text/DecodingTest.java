package io.ottla.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DecodingTest {
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "ISO-8859-1"})
    void decodesUnmarkedText(String charset) throws IOException {
        assertThat(TextFiles.decode("a=Zürich\r\nb\rc".getBytes(charset), "f")).isEqualTo("a=Zürich\nb\nc");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void decodesMarkedFilesAndStreams(String charset) throws IOException {
        String text = ("Plzeň:" + Character.toString(0x1F375) + "\n").repeat(10_000);
        byte[] bytes = (ByteOrderMark.TEXT + text).getBytes(charset);

        assertThat(TextFiles.decode(bytes, "f")).isEqualTo(text);
        assertThat(streamed(bytes)).isEqualTo(text.getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "ff", "efbb", "fffe0a", "fffe00010a", "fffe000a", "61006200", "e90a"})
    void leavesBinaryStreamsUnchanged(String hex) throws IOException {
        byte[] bytes = HexFormat.of().parseHex(hex);

        assertThat(streamed(bytes)).isEqualTo(bytes);
    }

    @Test
    void refusesBinaryFilesAndFoldersByName(@TempDir Path folder) {
        assertThatThrownBy(() -> TextFiles.decode(new byte[] {80, 75, 3, 0}, "a.zip"))
                .hasMessageStartingWith("a.zip is not text");
        assertThatThrownBy(() -> TextFiles.read(folder)).hasMessageStartingWith(folder + " is a folder");
    }

    private static byte[] streamed(byte[] bytes) throws IOException {
        return TextStreams.withoutMark(new ByteArrayInputStream(bytes)).readAllBytes();
    }
}
