package io.ottla.storage;

import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskErrors;
import io.ottla.storage.disk.Io;
import io.ottla.storage.disk.ReadFailedException;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.earlier.TemporaryNames;
import io.ottla.storage.segment.SegmentNotes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The state that a log stores beside Kafka's files (safety rule P5). It is one file, in which all lines but the first
 * and the last are optional:
 *
 * <pre>
 * version 1
 * start 0 ...        the lines of {@link SegmentNotes}
 * copied 3 120 7 51  {@link CopiedGaps}
 * unforced-cut       see {@link UnforcedCut}
 * end 2771840183     the checksum of the lines before
 * </pre>
 *
 * An earlier release may have left a file for each part, under {@link TemporaryNames}. Such a file overrides that part until the next write,
 * which deletes it. The log's single writer makes all changes.
 */
public final class LogNotes {
    public static final String NAME = "log-notes";

    private static final String VERSION = "version 1\n";
    private static final String COPIED = "copied ";
    private static final String CUT = "unforced-cut\n";
    private static final Pattern END = Pattern.compile("(?m)^end ?(\\d*)\n\\z");

    private final Disk disk;
    private final Path directory;
    private volatile Content content = Content.EMPTY;
    private boolean hasOldFiles;
    private boolean hasFile;

    private record Content(@Nullable SegmentNotes segments, CopiedGaps gaps, boolean hasCut) {
        static final Content EMPTY = new Content(null, CopiedGaps.NONE, false);

        /** Only gaps and holes need an fsync. If a power failure loses any other note, no harm is done. */
        boolean needsFsync() {
            return !gaps.equals(CopiedGaps.NONE) || (segments != null && segments.hasExceptions());
        }
    }

    /** Reads the notes of this folder. A part that a power failure has cut short or zeroed counts as missing. */
    public LogNotes(Disk disk, Path directory) throws IOException {
        this.disk = disk;
        this.directory = directory;
        hasFile = exists(NAME);
        hasOldFiles = TemporaryNames.NOTES.stream().anyMatch(this::exists);
        Content lasting = hasFile ? parse(NAME) : Content.EMPTY;
        content = !hasOldFiles
                ? lasting
                : new Content(
                        exists(TemporaryNames.SEGMENTS)
                                ? parse(TemporaryNames.SEGMENTS).segments()
                                : lasting.segments(),
                        exists(TemporaryNames.GAPS) ? readOldGaps() : lasting.gaps(),
                        exists(TemporaryNames.CUT) || lasting.hasCut());
    }

    /** The segment notes; empty for a log from Kafka or an older version, and for one that has never had a second segment. */
    public Optional<SegmentNotes> segments() {
        return Optional.ofNullable(content.segments());
    }

    public CopiedGaps gaps() {
        return content.gaps();
    }

    boolean hasUnforcedCut() {
        return content.hasCut();
    }

    /** Whether the file with the segment notes was deleted from outside. */
    boolean isMissing() {
        return content.segments() != null && !exists(NAME) && !exists(TemporaryNames.SEGMENTS);
    }

    void setSegments(SegmentNotes segments) throws IOException {
        store(new Content(segments, content.gaps(), content.hasCut()));
    }

    /** Stores the segment notes and fsyncs the folder, so that a power failure cannot restore the old ones. */
    public void setSegmentsDurably(SegmentNotes segments) throws IOException {
        setSegments(segments);
        disk.syncDirectory(directory);
    }

    /** Removes the segment notes. This must work on a full disk (safety rule R13), so there it deletes the whole file. */
    void forgetSegments() throws IOException {
        if (content.segments() == null && !hasOldFiles && !hasFile) {
            return;
        }
        try {
            store(new Content(null, content.gaps(), content.hasCut()));
        } catch (IOException failure) {
            DiskErrors.throwUnlessOutOfSpace(failure);
            delete(NAME);
            delete(TemporaryNames.SEGMENTS);
            content = Content.EMPTY;
        }
    }

    /** Stores the copied gaps. New gaps are fsynced. */
    void setGaps(CopiedGaps gaps) throws IOException {
        store(new Content(content.segments(), gaps, content.hasCut()));
        if (!gaps.equals(CopiedGaps.NONE)) {
            disk.syncDirectory(directory);
        }
    }

    /** Stores whether a truncation waits for an fsync. On a full disk {@link #hasUnforcedCut} may keep its old value. */
    void setUnforcedCut(boolean hasCut) throws IOException {
        try {
            if (hasCut != content.hasCut()) {
                store(new Content(content.segments(), content.gaps(), hasCut));
            }
        } catch (IOException failure) {
            DiskErrors.throwUnlessOutOfSpace(failure);
        }
    }

    /** Replaces the files of an earlier release. On a full disk they stay until a later write succeeds. */
    void migrate() throws IOException {
        try {
            if (hasOldFiles) {
                store(content);
            }
        } catch (IOException failure) {
            if (!DiskErrors.isShortage(failure)) {
                throw failure;
            }
        }
    }

    private void store(Content next) throws IOException {
        if (next.equals(Content.EMPTY)) {
            delete(NAME);
        } else {
            String segments = next.segments() == null ? "" : next.segments().text();
            String gaps = next.gaps().equals(CopiedGaps.NONE)
                    ? ""
                    : COPIED + next.gaps().line();
            write(NAME, VERSION + segments + gaps + (next.hasCut() ? CUT : ""), hasOldFiles || next.needsFsync());
        }
        hasFile = true;
        if (hasOldFiles) {
            disk.syncDirectory(directory);
            for (String name : TemporaryNames.NOTES) {
                delete(name);
            }
            // An old file that a power failure restored would override later changes.
            disk.syncDirectory(directory);
            hasOldFiles = false;
        }
        content = next;
    }

    private void write(String name, String lines, boolean forces) throws IOException {
        String text = lines + "end " + checksum(lines) + "\n";
        AtomicFile.replace(disk, directory.resolve(name), StandardCharsets.UTF_8.encode(text), forces);
    }

    private Content parse(String name) throws IOException {
        String text = read(name);
        Matcher end = END.matcher(text);
        if (!end.find() || text.indexOf(0) >= 0) {
            return Content.EMPTY;
        }
        String body = text.substring(0, end.start());
        boolean intact = end.group(1).equals(checksum(body));
        if (intact && name.equals(NAME) && !body.startsWith(VERSION)) {
            throw new StorageException(
                    directory.resolve(name) + ": a newer version has written this file; start that version");
        }
        List<String[]> segmentLines = new ArrayList<>();
        CopiedGaps gaps = CopiedGaps.NONE;
        for (String line : body.lines().skip(name.equals(NAME) ? 1 : 0).toList()) {
            if (line.startsWith(COPIED)) {
                gaps = CopiedGaps.parse(line.substring(COPIED.length()) + "\n");
            } else if (!CUT.equals(line + "\n")) {
                segmentLines.add(line.split(" "));
            }
        }
        try {
            SegmentNotes segments = segmentLines.isEmpty() ? null : SegmentNotes.parse(segmentLines);
            return new Content(
                    intact || segments == null ? segments : segments.withoutBytes(), gaps, body.endsWith(CUT));
        } catch (NumberFormatException | IndexOutOfBoundsException damaged) {
            return new Content(null, gaps, body.endsWith(CUT));
        }
    }

    private CopiedGaps readOldGaps() throws IOException {
        try {
            return CopiedGaps.parse(read(TemporaryNames.GAPS));
        } catch (ReadFailedException unreadable) {
            return CopiedGaps.NONE;
        }
    }

    private String read(String name) throws IOException {
        try {
            return StandardCharsets.UTF_8
                    .decode(Io.readFile(disk, directory.resolve(name)))
                    .toString();
        } catch (NoSuchFileException deletedMeanwhile) {
            return "";
        }
    }

    static String checksum(String text) {
        CRC32C crc = new CRC32C();
        crc.update(text.getBytes(StandardCharsets.UTF_8));
        return Long.toString(crc.getValue());
    }

    private boolean exists(String name) {
        return disk.exists(directory.resolve(name));
    }

    private void delete(String name) throws IOException {
        disk.delete(directory.resolve(name));
    }
}
