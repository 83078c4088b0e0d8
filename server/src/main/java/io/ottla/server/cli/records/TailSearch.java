package io.ottla.server.cli.records;

import io.ottla.records.search.Range;
import io.ottla.records.search.RangeReader;
import io.ottla.records.search.RecordFilter;
import io.ottla.records.search.TopicSearch;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.Words;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.StreamSupport;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Runs a search of {@code tail} in steps, and shows its progress on a terminal. */
final class TailSearch {
    private static final int STEP_RECORDS = 2_000;
    private static final Duration STEP = Duration.ofSeconds(1);

    private final Console console;
    private final RecordFilter filter;
    private final Set<Doubt> remarked = EnumSet.noneOf(Doubt.class);

    private enum Doubt {
        ABSENT,
        UNDECODED,
        INCOMPARABLE
    }

    TailSearch(Console console, RecordFilter filter) {
        this.console = console;
        this.filter = filter;
    }

    /** Returns whether the printer wants more. */
    boolean printAll(RangeReader reader, Map<TopicPartition, Range> ranges, RecordPrinter printer) {
        return run(new TopicSearch(reader, ranges, false, filter), () -> STEP_RECORDS, printer::print);
    }

    /** Prints the last matches, the oldest first. */
    boolean printLast(RangeReader reader, Map<TopicPartition, Range> ranges, int count, RecordPrinter printer) {
        Deque<ConsumerRecord<byte[], byte[]>> last = new ArrayDeque<>();
        run(new TopicSearch(reader, ranges, true, filter), () -> count - last.size(), matches -> {
            matches.forEach(last::addFirst);
            return last.size() < count;
        });
        return printer.print(last);
    }

    List<ConsumerRecord<byte[], byte[]>> matches(Iterable<ConsumerRecord<byte[], byte[]>> records) {
        List<ConsumerRecord<byte[], byte[]>> matches = StreamSupport.stream(records.spliterator(), false)
                .filter(filter)
                .toList();
        remarkDoubts();
        return matches;
    }

    private boolean run(TopicSearch search, IntSupplier limit, Predicate<List<ConsumerRecord<byte[], byte[]>>> taker) {
        long total = search.remaining();
        boolean wantsMore = true;
        while (wantsMore && search.remaining() > 0) {
            long began = System.nanoTime();
            long before = search.remaining();
            List<ConsumerRecord<byte[], byte[]>> matches = search.next(
                    limit.getAsInt(),
                    () -> System.nanoTime() - began
                            > (search.remaining() < before ? STEP : PollsToEnd.IDLE_TIMEOUT).toNanos());
            if (search.remaining() == before) {
                throw new CommandFailure("the search stands still, because a partition's leader does not answer");
            }
            showProgress("");
            wantsMore = taker.test(matches);
            if (matches.isEmpty() && search.remaining() > 0) {
                showProgress("searched " + 100 * (total - search.remaining()) / total + " %");
            }
        }
        showProgress("");
        remarkDoubts();
        return wantsMore;
    }

    /** Each kind is said once, or a follower would repeat it after every poll. */
    private void remarkDoubts() {
        filter.absentField().ifPresent(sentence -> remark(Doubt.ABSENT, sentence));
        if (filter.undecoded() > 0) {
            remark(
                    Doubt.UNDECODED,
                    Words.count(filter.undecoded(), "record")
                            + " could not be decoded, and may match after all; one is at "
                            + filter.firstUndecoded().orElseThrow() + ", and --undecodable lists them");
        }
        if (filter.incomparable() > 0) {
            remark(
                    Doubt.INCOMPARABLE,
                    "in " + Words.count(filter.incomparable(), "record")
                            + " a field cannot be compared with the condition's value; beside a time, a number must be epoch milliseconds");
        }
    }

    private void remark(Doubt doubt, String sentence) {
        if (remarked.add(doubt)) {
            console.err().println("ottla: " + sentence);
        }
    }

    private void showProgress(String line) {
        if (console.errIsTerminal()) {
            console.err().print("\r" + String.format(Locale.ROOT, "%-16s", line) + "\r");
        }
    }
}
