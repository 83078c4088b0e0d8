package io.ottla.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.PropertyResourceBundle;

/**
 * Reads users' text independently of the locale: UTF-8 with or without a byte order mark, and UTF-16 with one. CR LF and CR become LF.
 * Each method throws an {@link IOException} that names the file if that is unreadable, is no such text, or has over 64 MiB.
 */
public final class TextFiles {
    private static final int MAX_MIB = 64;
    private static final int MAX_BYTES = MAX_MIB << 20;

    private TextFiles() {}

    /** Returns the text of a file. */
    public static String read(Path file) throws IOException {
        return decode(readBytes(file), file.toString());
    }

    /** Returns the text of a stream and leaves it open. Error messages call the stream {@code name}. */
    public static String read(InputStream in, String name) throws IOException {
        return decode(readBytes(in, name), name);
    }

    /** Returns the entries of a properties file. Like any of Java's, it may also be Latin-1. */
    public static Map<String, String> readProperties(Path file) throws IOException {
        return properties(readBytes(file), file.toString());
    }

    /** Returns the bytes of a file whose kind its caller must first tell by its ASCII characters. UTF-16 becomes UTF-8. */
    public static byte[] readBytes(Path file) throws IOException {
        try (InputStream in = open(file)) {
            return readBytes(TextStreams.withoutMark(in), file.toString());
        }
    }

    private static byte[] readBytes(InputStream in, String name) throws IOException {
        byte[] bytes = in.readNBytes(MAX_BYTES + 1);
        if (bytes.length > MAX_BYTES) {
            throw new IOException(name + " is larger than " + MAX_MIB + " MiB: check that it is the right file");
        }
        return bytes;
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
        String text;
        try {
            text = ByteOrderMark.charset(bytes)
                    .orElse(UTF_8)
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException otherEncoding) {
            throw noText(name);
        }
        if (text.indexOf('\0') >= 0) {
            throw noText(name);
        }
        return text.substring(text.startsWith(ByteOrderMark.TEXT) ? 1 : 0)
                .replace("\r\n", "\n")
                .replace('\r', '\n');
    }

    /**
     * Returns the entries in what {@link #readBytes} has returned.
     *
     * @throws IllegalArgumentException for a malformed escape
     */
    public static Map<String, String> properties(byte[] bytes, String name) throws IOException {
        for (byte one : bytes) {
            if (one == 0) {
                throw noText(name);
            }
        }
        PropertyResourceBundle bundle = new PropertyResourceBundle(new ByteArrayInputStream(bytes));
        Map<String, String> entries = new HashMap<>();
        bundle.keySet().forEach(key -> entries.put(key, bundle.getString(key)));
        return entries;
    }

    /** Whether the bytes are valid UTF-8. */
    public static boolean isUtf8(byte[] bytes) {
        String text = new String(bytes, UTF_8);
        return text.indexOf('\uFFFD') < 0 || Arrays.equals(text.getBytes(UTF_8), bytes);
    }

    private static IOException noText(String name) {
        return new IOException(name + " is not text in UTF-8, or in UTF-16 with a byte order mark: save it as UTF-8");
    }
}
