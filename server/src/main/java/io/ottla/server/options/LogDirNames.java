package io.ottla.server.options;

import io.ottla.server.lifecycle.StartFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the entries of {@code log.dirs}, so that records are never written to an unintended folder. */
public final class LogDirNames {
    /** The file that marks a folder as a log folder. */
    public static final String META_PROPERTIES = "meta.properties";

    private static final Pattern QUOTED_OR_COMMENTED = Pattern.compile("^[\"']|\\s[#;]");

    private LogDirNames() {}

    /** Returns each folder once, however it is spelled or linked. */
    static List<Path> distinct(List<Path> folders) {
        Map<Path, Path> byLocation = new LinkedHashMap<>();
        folders.forEach(folder -> byLocation.putIfAbsent(location(folder), folder));
        return List.copyOf(byLocation.values());
    }

    /** The one of these folders that is the wanted one, however it is spelled or linked. */
    static Optional<Path> find(Path wanted, List<Path> folders) {
        return folders.stream()
                .filter(folder -> location(folder).equals(location(wanted)))
                .findFirst();
    }

    /** Refuses a list with quotes or a comment, and an empty entry whose removal would hide partitions. */
    static void check(String list, Path workingFolder) {
        List<String> entries = Stream.of(list.split(",", -1)).map(String::strip).toList();
        for (String entry : entries) {
            if (QUOTED_OR_COMMENTED.matcher(entry).find() && !Files.exists(workingFolder.resolve(entry))) {
                throw StartFailure.usage("log.dirs: the quotes or the comment in " + entry
                        + " would become part of the folder name: remove them");
            }
        }
        // The first release took an empty entry for the working folder and stored partitions there.
        if (entries.size() > 1 && entries.contains("") && Files.exists(workingFolder.resolve(META_PROPERTIES))) {
            throw StartFailure.usage("log.dirs has an empty entry, and the working folder is a log folder: replace the"
                    + " empty entry with " + workingFolder.toAbsolutePath() + " to keep its partitions, or remove it");
        }
    }

    /** The path itself if it exists, otherwise its closest existing ancestor. */
    public static Path nearestExisting(Path path) {
        Path absolute = path.toAbsolutePath();
        Path parent = absolute.getParent();
        return parent == null || Files.exists(absolute) ? absolute : nearestExisting(parent);
    }

    private static Path location(Path folder) {
        Path absolute = folder.toAbsolutePath();
        Path existing = nearestExisting(absolute);
        try {
            return existing.toRealPath().resolve(existing.relativize(absolute)).normalize();
        } catch (IOException failedDisk) {
            return absolute.normalize();
        }
    }
}
