package io.ottla.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DecodingTest {
    @Test
    void textWithoutAMarkIsUtf8() throws IOException {
        assertThat(TextFiles.decode("a=Zürich\r\nb\rc".getBytes(StandardCharsets.UTF_8), "f"))
                .isEqualTo("a=Zürich\nb\nc");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "ISO-8859-1", "Shift_JIS"})
    void guessesNoOtherEncoding(String charset) {
        assertThatThrownBy(() -> TextFiles.decode("a=20 °C".getBytes(charset), "f"))
                .hasMessage("f is not text in UTF-8, or in UTF-16 with a byte order mark: save it as UTF-8");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8,false", "UTF-8,true", "UTF-16LE,true", "UTF-16BE,true", "ISO-8859-1,false"})
    void propertiesMayAlsoBeLatin1(Charset charset, boolean marked, @TempDir Path folder) throws IOException {
        String text =
                (marked ? ByteOrderMark.TEXT : "") + "a=1\r\n" + "# note\n".repeat(5_000) + "city = Zürich\rb:\\u20ac";

        assertThat(TextFiles.readProperties(Files.writeString(folder.resolve("f"), text, charset)))
                .isEqualTo(Map.of("a", "1", "city", "Zürich", "b", "€"));
    }

    @Test
    void propertiesInUnmarkedUtf16AreRefused(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("f"), "a=1", StandardCharsets.UTF_16LE);

        assertThatThrownBy(() -> TextFiles.readProperties(file)).hasMessageContaining("f is not text");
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
