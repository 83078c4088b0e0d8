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
 */
public record Console(InputStream in, PrintStream out, PrintStream err, boolean errIsTerminal) {
    /** Set by the launcher, which can ask the system what Java cannot. */
    private static final String ERR_IS_TERMINAL = "ottla.stderr.terminal";

    /** The process's own streams. */
    public static Console ofProcess() {
        PrintStream out = new StandardOutput(new FileOutputStream(FileDescriptor.out));
        PrintStream err = new TextOutput(new FileOutputStream(FileDescriptor.err), true);
        return new Console(System.in, out, err, Boolean.getBoolean(ERR_IS_TERMINAL));
    }
}
