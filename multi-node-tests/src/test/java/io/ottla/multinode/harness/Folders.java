package io.ottla.multinode.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** Folders that tests make and files that processes write. */
public final class Folders {
    private Folders() {}

    /** A new folder whose name begins as given. */
    public static Path fresh(Path parent, String name) {
        try {
            Files.createDirectories(parent);
            return Files.createTempDirectory(parent, name + "-");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot make a folder in " + parent, e);
        }
    }

    /** Deletes a folder and what is in it. */
    public static void delete(Path dir) {
        try (Stream<Path> found = Files.walk(dir)) {
            for (Path path : found.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(path);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete " + dir, e);
        }
    }

    /** The files under a folder with this ending in a folder of this name, in the order of their names. */
    public static List<Path> find(Path dir, String parentName, String ending) {
        try (Stream<Path> found = Files.walk(dir)) {
            return found.filter(path -> path.getParent().endsWith(parentName)
                            && path.getFileName().toString().endsWith(ending))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list " + dir, e);
        }
    }

    /** The files under a folder, in the order of their names. A node may be deleting some. */
    public static List<Path> files(Path dir) {
        return Stream.ofNullable(dir.toFile().listFiles())
                .flatMap(Stream::of)
                .sorted()
                .flatMap(child -> child.isFile() ? Stream.of(child.toPath()) : files(child.toPath()).stream())
                .toList();
    }

    /** Gives a file or folder another name. */
    public static void move(Path from, Path to) {
        try {
            Files.move(from, to);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot move " + from + " to " + to, e);
        }
    }

    /** Copies a folder with all that it holds. */
    public static void copy(Path from, Path to) {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path path : all.toList()) {
                Files.copy(path, to.resolve(from.relativize(path)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot copy " + from + " to " + to, e);
        }
    }

    /** Makes a folder, and those that it lies in. */
    public static void make(Path dir) {
        try {
            Files.createDirectories(dir);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot make " + dir, e);
        }
    }

    /** Every file under a folder with the checksum of its content, and every folder with 0. Nobody may write there. */
    public static Map<Path, Long> checksums(Path dir) {
        Map<Path, Long> checksums = new TreeMap<>();
        try (Stream<Path> found = Files.walk(dir)) {
            for (Path path : found.toList()) {
                CRC32C checksum = new CRC32C();
                if (Files.isRegularFile(path)) {
                    checksum.update(Files.readAllBytes(path));
                }
                checksums.put(dir.relativize(path), checksum.getValue());
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + dir, e);
        }
        return checksums;
    }

    /** Writes a file in one step, and the folders that it lies in. */
    public static Path write(Path file, String text) {
        make(file.getParent());
        try {
            Path next = Files.writeString(file.resolveSibling(file.getFileName() + ".next"), text);
            return Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }

    /** A file's text; what is not UTF-8 in it is replaced. */
    public static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }
}
