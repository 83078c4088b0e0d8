package io.ottla.storage;

import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.Io;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * The file in which a log notes what its segments must hold (safety rule R11).
 *
 * <pre>
 * start 0                  the first segment's offset
 * whole 0 1048201 977      a segment's offset and bytes, and the offset of the next one
 * aborts 0 1048201 3041877 a segment's offset and bytes, and the checksum of its transaction index
 * lost 977 1954 3041877    the offsets of a segment that is missing or short, and the checksum of its transaction index
 * cut 1500                 a truncation has ended the log here, within a hole
 * gap 5000000000           the segment before this offset may end earlier
 * damage 0 4096 8192 5 9   a segment's offset, its damaged bytes, and the offsets that they held
 * end 2771840183           the checksum of the lines before
 * </pre>
 *
 * Its name ends like that of a temporary file, so older versions delete it when they open the log. They do not keep it true.
 */
final class SealedSegmentsFile {
    static final String NAME = "sealed-segments" + AtomicFile.TEMPORARY;

    private static final Pattern END = Pattern.compile("(?m)^end ?(\\d*)\n\\z");

    private final Disk disk;
    private final Path file;

    /** A sealed segment that ends where the next begins. */
    record Whole(long baseOffset, int bytes, long nextOffset) {}

    /** A segment of this size has a transaction index with this checksum. */
    record Aborts(long baseOffset, int bytes, long checksum) {}

    /** The transaction index of the segment with these offsets had this checksum; 0 if there was none. */
    record Covered(long baseOffset, long nextOffset, long checksum) {}

    /** What the file says. */
    record Content(
            long start,
            Set<Whole> whole,
            Set<Long> gaps,
            List<Hole> damaged,
            List<Aborts> aborts,
            List<Covered> lost,
            Set<Long> cuts) {
        /** The transaction indexes of all sealed segments, also of the lost ones, in order. */
        List<Covered> covered() {
            Map<Long, Long> checksums = new HashMap<>();
            aborts.forEach(one -> checksums.put(one.baseOffset(), one.checksum()));
            Stream<Covered> present = whole.stream()
                    .map(one -> new Covered(
                            one.baseOffset(), one.nextOffset(), checksums.getOrDefault(one.baseOffset(), 0L)));
            return Stream.concat(lost.stream(), present)
                    .distinct()
                    .sorted(Comparator.comparingLong(Covered::baseOffset))
                    .toList();
        }

        /** For segments whose files are about to be replaced. */
        Content withoutSizesOf(Set<Long> baseOffsets) {
            Set<Whole> others = new HashSet<>(whole);
            others.removeIf(one -> baseOffsets.contains(one.baseOffset()));
            return new Content(start, others, gaps, damaged, aborts, covered(), cuts);
        }

        /** For a damaged file. By a wrong size a segment would be set aside, and by a wrong position overwritten. */
        Content withoutBytes() {
            return new Content(start, Set.of(), gaps, List.of(), aborts, lost, cuts);
        }

        Content withCuts(Set<Long> all) {
            return new Content(start, whole, gaps, damaged, aborts, lost, all);
        }
    }

    SealedSegmentsFile(Disk disk, Path directory) {
        this.disk = disk;
        this.file = directory.resolve(NAME);
    }

    /** Empty if the file is missing, or if a power failure has cut it short or left zeros in it. */
    Optional<Content> read() throws IOException {
        try {
            String text = StandardCharsets.UTF_8.decode(Io.readFile(disk, file)).toString();
            Matcher end = END.matcher(text);
            if (!end.find() || text.indexOf(0) >= 0) {
                return Optional.empty();
            }
            Content content = parse(text);
            return Optional.of(
                    end.group(1).equals(checksum(text.substring(0, end.start()))) ? content : content.withoutBytes());
        } catch (NoSuchFileException | NumberFormatException | IndexOutOfBoundsException unusable) {
            return Optional.empty();
        }
    }

    private static String checksum(CharSequence lines) {
        CRC32C crc = new CRC32C();
        crc.update(lines.toString().getBytes(StandardCharsets.UTF_8));
        return Long.toString(crc.getValue());
    }

    private static Content parse(String text) {
        List<String[]> lines = text.lines().map(line -> line.split(" ")).toList();
        Set<Whole> whole = new HashSet<>();
        Set<Long> gaps = new HashSet<>();
        List<Hole> damaged = new ArrayList<>();
        List<Aborts> aborts = new ArrayList<>();
        List<Covered> lost = new ArrayList<>();
        Set<Long> cuts = new HashSet<>();
        for (String[] words : lines.subList(1, lines.size() - 1)) {
            if (words[0].equals("gap")) {
                gaps.add(Long.parseLong(words[1]));
            } else if (words[0].equals("aborts")) {
                aborts.add(new Aborts(Long.parseLong(words[1]), Integer.parseInt(words[2]), Long.parseLong(words[3])));
            } else if (words[0].equals("cut")) {
                cuts.add(Long.parseLong(words[1]));
            } else if (words[0].equals("lost")) {
                lost.add(new Covered(Long.parseLong(words[1]), Long.parseLong(words[2]), Long.parseLong(words[3])));
            } else if (words[0].equals("damage")) {
                Hole.Damage bytes = new Hole.Damage(
                        Long.parseLong(words[1]), Integer.parseInt(words[2]), Integer.parseInt(words[3]));
                damaged.add(new Hole(Long.parseLong(words[4]), Long.parseLong(words[5]), bytes));
            } else {
                whole.add(new Whole(Long.parseLong(words[1]), Integer.parseInt(words[2]), Long.parseLong(words[3])));
            }
        }
        return new Content(Long.parseLong(lines.get(0)[1]), whole, gaps, damaged, aborts, lost, cuts);
    }

    /** An older content does no harm unless it lacks a gap or a hole, so only a file with those is forced. */
    void write(Content content) throws IOException {
        StringBuilder text = new StringBuilder("start " + content.start() + "\n");
        content.whole().stream()
                .sorted(Comparator.comparingLong(Whole::baseOffset))
                .forEach(one ->
                        text.append("whole " + one.baseOffset() + " " + one.bytes() + " " + one.nextOffset() + "\n"));
        content.aborts()
                .forEach(one ->
                        text.append("aborts " + one.baseOffset() + " " + one.bytes() + " " + one.checksum() + "\n"));
        content.lost()
                .forEach(one ->
                        text.append("lost " + one.baseOffset() + " " + one.nextOffset() + " " + one.checksum() + "\n"));
        content.cuts().stream().sorted().forEach(end -> text.append("cut " + end + "\n"));
        content.gaps().stream().sorted().forEach(next -> text.append("gap " + next + "\n"));
        for (Hole hole : content.damaged()) {
            Hole.Damage bytes = Objects.requireNonNull(hole.damage());
            text.append("damage " + bytes.segment() + " " + bytes.start() + " " + bytes.end() + " " + hole.from() + " "
                    + hole.to() + "\n");
        }
        AtomicFile.replace(
                disk,
                file,
                StandardCharsets.UTF_8.encode(text + "end " + checksum(text) + "\n"),
                !content.gaps().isEmpty()
                        || !content.damaged().isEmpty()
                        || !content.lost().isEmpty()
                        || !content.cuts().isEmpty());
    }

    void delete() throws IOException {
        disk.delete(file);
    }
}
