package io.ottla.server.cli.output;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** A stream in UTF-8 whose texts cannot control a terminal. Any client can choose the names in them. Bytes pass unchanged. */
class TextOutput extends PrintStream {
    TextOutput(OutputStream target, boolean flushesLines) {
        super(target, flushesLines, StandardCharsets.UTF_8);
    }

    @Override
    public void print(@Nullable String text) {
        super.print(Words.lines(String.valueOf(text)));
    }

    @Override
    public void print(@Nullable Object value) {
        print(String.valueOf(value));
    }
}
