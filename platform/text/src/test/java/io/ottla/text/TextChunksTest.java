package io.ottla.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextChunksTest {
    @ParameterizedTest
    @CsvSource({"UTF-8,false", "UTF-8,true", "UTF-16LE,true", "UTF-16BE,true"})
    void givesTheSameTextWhereverTheChunksEnd(Charset encoding, boolean marked) {
        String text = "{\"city\":\"Köln 😀\"}\r\n";
        byte[] bytes = ((marked ? "\uFEFF" : "") + text).getBytes(encoding);
        for (int size = 1; size <= bytes.length; size++) {
            TextChunks chunks = new TextChunks();
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            for (int at = 0; at < bytes.length; at += size) {
                out.writeBytes(chunks.toUtf8(Arrays.copyOfRange(bytes, at, Math.min(bytes.length, at + size))));
            }
            assertThat(out.toString(UTF_8)).isEqualTo(text);
        }
    }
}
