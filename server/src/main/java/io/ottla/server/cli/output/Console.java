package io.ottla.server.cli.output;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.PrintStream;

/**
 * The standard streams of a command: results go to {@code out}, messages to {@code err}.
 *
 * @param in where records come from
 * @param out UTF-8 whatever the locale says; {@code println} flushes it, and other writes are buffered
 * @param err for messages, unbuffered
 * @param errIsTerminal whether a person watches {@code err}, who likes to see progress
 * @param isInteractive whether that person also types the input and sees the output, and so can be asked
 */
public record Console(InputStream in, PrintStream out, PrintStream err, boolean errIsTerminal, boolean isInteractive) {
    /** Set by the launcher, which can ask the system what Java cannot. */
    private static final String ERR_IS_TERMINAL = "ottla.stderr.terminal";

    /** Streams of which all or none are a terminal. */
    public Console(InputStream in, PrintStream out, PrintStream err, boolean isTerminal) {
        this(in, out, err, isTerminal, isTerminal);
    }

    /** The process's own streams. */
    @SuppressWarnings("SystemConsoleNull") // Java 17 returns null without a terminal.
    public static Console ofProcess() {
        PrintStream out = new StandardOutput(new FileOutputStream(FileDescriptor.out));
        PrintStream err = new TextOutput(new FileOutputStream(FileDescriptor.err), true);
        boolean watched = Boolean.getBoolean(ERR_IS_TERMINAL);
        return new Console(System.in, out, err, watched, watched && System.console() != null);
    }
}
