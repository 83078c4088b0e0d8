package io.ottla.server.cli.output;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A command's output. A line of text appears at once, because the command may wait afterwards. The bytes of records are buffered.
 * It remembers why a write failed, which a {@link PrintStream} forgets.
 */
public final class StandardOutput extends TextOutput {
    private static final int BUFFER_BYTES = 64 * 1024;

    private final Sink sink;

    StandardOutput(OutputStream target) {
        this(new Sink(target));
    }

    private StandardOutput(Sink sink) {
        super(new BufferedOutputStream(sink, BUFFER_BYTES), false);
        this.sink = sink;
    }

    @Override
    public void println() {
        println("");
    }

    @Override
    public void println(@Nullable Object value) {
        println(String.valueOf(value));
    }

    @Override
    public void println(@Nullable String line) {
        super.println(line);
        flush();
    }

    /** Flushes, and says why output was lost. A reader that has closed its pipe, as {@code head} does, has lost nothing. */
    public static Optional<String> failure(PrintStream out) {
        if (!out.checkError()) {
            return Optional.empty();
        }
        IOException failure = out instanceof StandardOutput own ? own.sink.failure : null;
        if (failure == null) {
            return Optional.of("a write failed");
        }
        return isClosedPipe(failure) ? Optional.empty() : Optional.of(String.valueOf(failure.getMessage()));
    }

    /** Java has no type for EPIPE, and the system words it in the user's language. So another closed pipe supplies the words. */
    private static boolean isClosedPipe(IOException failure) {
        try {
            Pipe pipe = Pipe.open();
            pipe.source().close();
            try (Pipe.SinkChannel unread = pipe.sink()) {
                unread.write(ByteBuffer.allocate(1));
            }
            return false;
        } catch (IOException closedPipe) {
            return Objects.equals(closedPipe.getMessage(), failure.getMessage());
        }
    }

    /** Writes nothing after a failure, so that the output has no hole and no repeated part. */
    private static final class Sink extends OutputStream {
        private final OutputStream target;
        private volatile @Nullable IOException failure;

        Sink(OutputStream target) {
            this.target = target;
        }

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            IOException earlier = failure;
            if (earlier != null) {
                throw earlier;
            }
            try {
                target.write(bytes, offset, length);
            } catch (IOException e) {
                failure = e;
                throw e;
            }
        }
    }
}
