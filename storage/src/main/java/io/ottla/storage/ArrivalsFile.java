package io.ottla.storage;

import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.Io;
import io.ottla.storage.disk.ReadFailedException;
import io.ottla.storage.segment.SegmentList;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link Arrivals} of one log, and its file {@code arrival-times}. Only a log with late records has the file. Versions before 0.5.0 leave
 * it alone. Used by the log's single writer.
 *
 * <pre>
 * 1500 1798761600000    an offset, and the time by which the late records from there on had arrived
 * end 2771840183        the checksum of the lines before
 * </pre>
 */
public final class ArrivalsFile {
    static final String NAME = "arrival-times";

    private static final Logger LOG = LoggerFactory.getLogger(ArrivalsFile.class);
    private static final Pattern LINE = Pattern.compile("(?m)^(\\d{1,18}) (\\d{1,18})$");

    private final Disk disk;
    private final Path file;
    private Arrivals arrivals = Arrivals.NONE;
    private boolean unwritten;

    /** Reads the file. If it is damaged, each segment counts from its last write. */
    ArrivalsFile(Disk disk, Path directory, SegmentList segments) throws IOException {
        this.disk = disk;
        this.file = directory.resolve(NAME);
        Optional<Arrivals> stored = disk.exists(file) ? read() : Optional.of(Arrivals.NONE);
        if (stored.isPresent()) {
            arrivals = stored.get();
        } else {
            LOG.warn("{}: the file is damaged, so retention counts from the last write of each segment", file);
            change(new Arrivals(IntStream.range(0, segments.size())
                    .mapToObj(segments::get)
                    .map(segment -> new Arrivals.Mark(segment.baseOffset(), segment.writtenMs()))
                    .toList()));
        }
    }

    public Arrivals arrivals() {
        return arrivals;
    }

    /** Changes the marks in memory. The next {@link #write} stores them. */
    public void change(Arrivals next) {
        unwritten |= !next.equals(arrivals);
        arrivals = next;
    }

    /** Forgets the marks of deleted records. The file keeps them until it changes anyway. */
    void startAt(long offset) {
        arrivals = arrivals.from(offset);
    }

    /** Replaces the file if the marks have changed, and leaves its fsync to the log's next flush. */
    public void write(LogFlush flush) throws IOException {
        if (unwritten) {
            AtomicFile.replace(disk, file, text(arrivals.marks()));
            flush.arrivalsChanged();
            unwritten = false;
        }
    }

    private static String text(List<Arrivals.Mark> marks) {
        String lines = marks.stream()
                .map(mark -> mark.offset() + " " + mark.byMs() + "\n")
                .collect(Collectors.joining());
        return lines + "end " + LogNotes.checksum(lines) + "\n";
    }

    private Optional<Arrivals> read() throws IOException {
        try {
            String text = StandardCharsets.UTF_8.decode(Io.readFile(disk, file)).toString();
            Matcher lines = LINE.matcher(text);
            List<Arrivals.Mark> marks = lines.results()
                    .map(line -> new Arrivals.Mark(Long.parseLong(line.group(1)), Long.parseLong(line.group(2))))
                    .toList();
            return text(marks).equals(text) ? Optional.of(new Arrivals(marks)) : Optional.empty();
        } catch (ReadFailedException unreadable) {
            return Optional.empty();
        }
    }
}
