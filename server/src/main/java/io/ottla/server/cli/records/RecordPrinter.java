package io.ottla.server.cli.records;

import java.io.PrintStream;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Prints records until the limit is reached or the output is closed. */
final class RecordPrinter {
    private final PrintStream out;
    private final Function<ConsumerRecord<byte[], byte[]>, byte[]> style;
    private long remaining;

    /** Prints at most so many records, each as the bytes that the style gives. */
    RecordPrinter(PrintStream out, long count, Function<ConsumerRecord<byte[], byte[]>, byte[]> style) {
        this.out = out;
        this.style = style;
        this.remaining = count;
    }

    /** Prints the records, and returns whether more are wanted. */
    boolean print(Iterable<ConsumerRecord<byte[], byte[]>> messages) {
        for (ConsumerRecord<byte[], byte[]> message : messages) {
            if (remaining == 0) {
                break;
            }
            out.writeBytes(style.apply(message));
            remaining--;
        }
        // Flushes too: whoever follows a topic wants to see each record now. OttlaCli reports an error.
        return !out.checkError() && remaining > 0;
    }
}
