package io.ottla.server.folders;

import io.ottla.actors.journal.DurableFile;
import io.ottla.server.lifecycle.StartFailure;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log directories that a node has formatted, in a file beside its journal. A volume that is not mounted leaves an empty
 * folder behind, which must not be taken for a new directory (safety rule R9).
 */
final class KnownLogDirs {
    private static final Logger log = LoggerFactory.getLogger(KnownLogDirs.class);
    private static final String FILE = "log-dirs.properties";

    private final Path dataDir;
    private final Path file;

    /** Directory ids by path; empty for a new folder, and for that of an older version. */
    private final Optional<Properties> ids;

    private KnownLogDirs(Path dataDir, Path file, Optional<Properties> ids) {
        this.dataDir = dataDir.toAbsolutePath().normalize();
        this.file = file;
        this.ids = ids;
    }

    /** Reads the file; changes nothing. */
    static KnownLogDirs read(Path dataDir, Path journal) {
        Path file = journal.resolve(FILE);
        if (!Files.exists(file)) {
            return new KnownLogDirs(dataDir, file, Optional.empty());
        }
        Properties ids = new Properties();
        try (Reader reader = Files.newBufferedReader(file, StandardCharsets.UTF_8)) {
            ids.load(reader);
        } catch (IOException | IllegalArgumentException e) {
            throw StartFailure.failed(
                    "cannot read " + file + " (" + e.getMessage()
                            + "): check that all log directories are mounted, then delete it",
                    e);
        }
        return new KnownLogDirs(dataDir, file, Optional.of(ids));
    }

    /**
     * The directories of a node that has run before which are not what they were: empty, missing or another disk.
     *
     * @param replaced those that the operator has given up
     */
    List<Path> missing(List<Path> logDirs, List<Path> replaced) {
        // An older version kept no list. It has formatted at least one directory, though.
        boolean allEmpty =
                ids.isEmpty() && logDirs.stream().allMatch(dir -> idOf(dir).isEmpty());
        return logDirs.stream()
                .filter(dir -> !replaced.contains(dir) && (allEmpty || isChanged(dir)))
                .toList();
    }

    /** A directory that is known under another path was mounted elsewhere, and is the same. */
    private boolean isChanged(Path dir) {
        return ids.filter(known -> known.containsKey(key(dir))
                        && idOf(dir).filter(known::containsValue).isEmpty())
                .isPresent();
    }

    /** Why a directory is missing, and the ways out. */
    static String whyMissing(Path dir) {
        String state = idOf(dir).isPresent()
                ? "is another disk than at the last start"
                : "is empty or missing, but this node has run before";
        return "the log directory " + dir + " " + state + ": mount its volume, or start once with --replaced-log-dir "
                + dir + " to give its old logs up; partitions without another replica then need an unclean election";
    }

    /** Starts an empty list in a new folder, so that a first start that is cut short is not taken for a lost volume. */
    void begin() {
        save(new Properties());
    }

    /** Remembers the formatted directories and keeps the absent ones. Any other is given up. */
    void remember(List<Path> formatted, List<Path> absent) {
        Properties next = new Properties();
        absent.forEach(
                dir -> ids.map(known -> known.getProperty(key(dir))).ifPresent(id -> next.setProperty(key(dir), id)));
        formatted.forEach(dir -> next.setProperty(key(dir), idOf(dir).orElseThrow()));
        ids.ifPresent(known -> known.forEach((dir, id) -> {
            if (!next.containsValue(id) && !next.containsKey(dir)) {
                log.warn("log.dirs no longer names {}; any logs there are not used", dataDir.resolve(dir.toString()));
            }
        }));
        if (!ids.equals(Optional.of(next))) {
            save(next);
        }
    }

    /** A full disk must not keep a node from starting. */
    private void save(Properties next) {
        try {
            StringWriter text = new StringWriter();
            next.store(text, null);
            DurableFile.replace(file, StandardCharsets.UTF_8.encode(text.toString()));
        } catch (IOException e) {
            log.warn(
                    "cannot write {}; the next start may not notice a log directory that is not mounted: {}",
                    file,
                    e.toString());
        }
    }

    /** Relative inside the data folder, which may be moved as a whole. */
    private String key(Path dir) {
        Path absolute = dir.toAbsolutePath().normalize();
        return (absolute.startsWith(dataDir) ? dataDir.relativize(absolute) : absolute).toString();
    }

    private static Optional<String> idOf(Path dir) {
        return MetaProperties.load(dir).map(meta -> meta.directoryId().toString());
    }
}
