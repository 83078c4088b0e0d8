package io.ottla.server.cli.records;

import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.FailureMessages;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.Words;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/**
 * Counts acknowledged records and prints the progress. Acknowledgements arrive on the producer's thread; all other
 * calls come from the command's thread.
 */
final class ProduceProgress {
    private static final long REPORT_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** With fewer, the rate would be that of connecting. */
    private static final int RECORDS_FOR_RATE = 10_000;

    private static final double NANOS_PER_SECOND = 1e9;

    private final Console console;
    private final String topic;
    private final boolean quiet;
    private final boolean acknowledged;
    private final long startedNanos = System.nanoTime();
    private final LongAdder records = new LongAdder();
    private final LongAdder bytes = new LongAdder();
    private final AtomicReference<@Nullable Failed> firstFailure = new AtomicReference<>();
    private long reportedNanos = startedNanos;

    private record Failed(long line, Exception error) {}

    ProduceProgress(Console console, String topic, boolean quiet, boolean acknowledged) {
        this.acknowledged = acknowledged;
        this.console = console;
        this.topic = topic;
        this.quiet = quiet;
    }

    /** The broker has answered for a record. */
    void answered(long line, int lineBytes, @Nullable Exception failure) {
        if (failure != null) {
            // The good records of a refused batch get a plain KafkaException, which does not say what is wrong.
            firstFailure.updateAndGet(first -> first == null
                            || (first.error().getClass() == KafkaException.class
                                    && failure instanceof InvalidRecordException)
                    ? new Failed(line, failure)
                    : first);
            return;
        }
        records.increment();
        bytes.add(lineBytes);
    }

    /** The first failure of a record, if any. In a refused batch it is that of the first wrong record. */
    Optional<Exception> failure() {
        return Optional.ofNullable(firstFailure.get()).map(Failed::error);
    }

    /** The command's failure, with the number of acknowledged records. */
    CommandFailure stoppedBy(Exception cause) {
        Failed first = firstFailure.get();
        String line = cause instanceof InvalidRecordException && first != null ? "line " + first.line() + ": " : "";
        return new CommandFailure(
                line + FailureMessages.of(cause) + " (" + Words.count(records.sum(), "record") + " sent to " + topic
                        + ")",
                cause);
    }

    /** Shows the progress on a terminal, at most twice a second. */
    void report() {
        long now = System.nanoTime();
        if (console.errIsTerminal() && !quiet && now - reportedNanos >= REPORT_INTERVAL_NANOS) {
            reportedNanos = now;
            console.err().print("\r" + summary() + "   ");
        }
    }

    /** Everything is answered: says what was done. */
    void end(String remark) {
        if (!quiet) {
            console.err().println((reportedNanos > startedNanos ? "\r" : "") + summary() + remark);
        }
    }

    private String summary() {
        double seconds = (System.nanoTime() - startedNanos) / NANOS_PER_SECOND;
        String amount = Words.count(records.sum(), "record") + " to " + topic + " in " + Words.seconds(seconds)
                + (acknowledged ? "" : ", sent but not acknowledged");
        boolean telling = records.sum() >= RECORDS_FOR_RATE;
        return telling ? amount + ", " + Words.bytes((long) (bytes.sum() / seconds)) + "/s" : amount;
    }
}
