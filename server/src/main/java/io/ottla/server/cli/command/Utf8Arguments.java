package io.ottla.server.cli.command;

import io.ottla.text.TextFiles;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Reads the process's arguments as UTF-8. The JVM decodes them by the locale and loses non-ASCII characters if none is
 * set. Linux keeps the original bytes; elsewhere a damaged argument is refused.
 */
public final class Utf8Arguments {
    /** The remedy for text that the locale cannot represent. */
    static final String ADVICE = "use UTF-8 and run with LC_ALL=C.UTF-8";

    private static final int UNDECODABLE = 0xFFFD;

    private Utf8Arguments() {}

    /** Returns the arguments as typed; throws a {@link UsageError} if one cannot be restored. */
    public static List<String> restore(List<String> decoded) {
        boolean ascii = String.join("", decoded).chars().allMatch(c -> c < 0x80);
        return ascii ? decoded : restore(decoded, commandLine(), localeCharset());
    }

    /** Like {@link #restore(List)}, but for a given command line, whose last words are the arguments. */
    static List<String> restore(List<String> decoded, List<byte[]> commandLine, Charset locale) {
        List<String> restored = new ArrayList<>();
        int first = commandLine.size() - decoded.size();
        for (int i = 0; i < decoded.size(); i++) {
            String argument = decoded.get(i);
            byte[] bytes = first + i < 0 ? new byte[0] : commandLine.get(first + i);
            if (new String(bytes, locale).equals(argument) && TextFiles.isUtf8(bytes)) {
                restored.add(new String(bytes, StandardCharsets.UTF_8));
            } else if (argument.indexOf(UNDECODABLE) < 0) {
                restored.add(argument);
            } else {
                throw new UsageError("argument " + (i + 1) + " cannot be decoded: " + ADVICE);
            }
        }
        return restored;
    }

    /** Refuses text that the JVM would damage in an argument of a child process. */
    public static void requireEncodable(String text) {
        if (!localeCharset().newEncoder().canEncode(text)) {
            throw new UsageError("the locale cannot represent a character in --set: " + ADVICE);
        }
    }

    private static Charset localeCharset() {
        return Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"));
    }

    private static List<byte[]> commandLine() {
        try {
            // Latin-1 maps bytes to characters one to one. Every word ends with a zero byte.
            String[] words = Files.readString(Path.of("/proc/self/cmdline"), StandardCharsets.ISO_8859_1)
                    .split("\0", -1);
            return Arrays.stream(words, 0, words.length - 1)
                    .map(word -> word.getBytes(StandardCharsets.ISO_8859_1))
                    .toList();
        } catch (IOException notLinux) {
            return List.of();
        }
    }
}
