package io.ottla.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Reads text files independently of the locale: UTF-8 and UTF-16 with or without a byte order mark, otherwise Latin-1
 * (as Windows-1252). CR LF and CR become LF.
 */
public final class TextFiles {
    private static final int MAX_MIB = 64;
    private static final int MAX_BYTES = MAX_MIB << 20;

    private TextFiles() {}

    /**
     * Returns the text of a file.
     *
     * @throws IOException if the file is unreadable, binary or larger than 64 MiB; the message names the file
     */
    public static String read(Path file) throws IOException {
        try (InputStream in = open(file)) {
            return read(in, file.toString());
        }
    }

    /** Returns the text of a stream and leaves it open. Error messages call the stream {@code name}. */
    public static String read(InputStream in, String name) throws IOException {
        byte[] bytes = in.readNBytes(MAX_BYTES + 1);
        if (bytes.length > MAX_BYTES) {
            throw new IOException(name + " is larger than " + MAX_MIB + " MiB: check that it is the right file");
        }
        return decode(bytes, name);
    }

    /** Opens a file or named pipe, and refuses a folder by name. */
    public static InputStream open(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new IOException(file + " is a folder: name a file");
        }
        return Files.newInputStream(file);
    }

    /** Returns the text that the bytes encode. Error messages call their source {@code name}. */
    public static String decode(byte[] bytes, String name) throws IOException {
        Optional<Charset> evident = ByteOrderMark.charset(bytes).or(() -> unmarkedUtf16(bytes));
        Optional<String> decoded = evident.isPresent()
                ? strictly(bytes, evident.get())
                : strictly(bytes, StandardCharsets.UTF_8).or(() -> strictly(bytes, Charset.forName("windows-1252")));
        String text = decoded.filter(all -> all.indexOf('\0') < 0)
                .orElseThrow(
                        () -> new IOException(name + " is not text in UTF-8, UTF-16 or Latin-1: save it as UTF-8"));
        return text.substring(text.startsWith(ByteOrderMark.TEXT) ? 1 : 0)
                .replace("\r\n", "\n")
                .replace('\r', '\n');
    }

    /** Whether the bytes are valid UTF-8. */
    public static boolean isUtf8(byte[] bytes) {
        for (byte one : bytes) {
            if (one < 0) {
                return strictly(bytes, StandardCharsets.UTF_8).isPresent();
            }
        }
        return true;
    }

    /** Settings and schemas start with an ASCII character, which has one zero byte in UTF-16. */
    private static Optional<Charset> unmarkedUtf16(byte[] bytes) {
        if (bytes.length < 2 || (bytes[0] != 0 && bytes[1] != 0)) {
            return Optional.empty();
        }
        return Optional.of(bytes[0] == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE);
    }

    private static Optional<String> strictly(byte[] bytes, Charset charset) {
        try {
            return Optional.of(
                    charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
        } catch (CharacterCodingException otherEncoding) {
            return Optional.empty();
        }
    }
}
