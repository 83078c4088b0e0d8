package io.ottla.server.folders;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** The user whose node runs on a folder. A command that root runs there must leave files that this user can open. */
public final class FolderOwner {

    private static final String ROOT = "root";

    /** File systems round their times down. */
    private static final Duration CLOCK_STEP = Duration.ofSeconds(2);

    private FolderOwner() {}

    /**
     * Gives what root has written in the folder since this time, down to this depth, to the folder's owner. Does nothing for other users,
     * and follows no link.
     */
    public static void restore(Path folder, int depth, Instant since) throws IOException {
        if (!ROOT.equals(System.getProperty("user.name")) || view(folder) == null) {
            return;
        }
        PosixFileAttributes wanted = Files.readAttributes(folder, PosixFileAttributes.class);
        if (wanted.owner().getName().equals(ROOT)) {
            return;
        }
        try (Stream<Path> files = Files.walk(folder.toRealPath(), depth)) {
            for (Path file : files.toList()) {
                PosixFileAttributeView view = view(file);
                PosixFileAttributes found = view.readAttributes();
                if (found.owner().getName().equals(ROOT)
                        && found.lastModifiedTime().toInstant().isAfter(since.minus(CLOCK_STEP))) {
                    view.setGroup(wanted.group());
                    view.setOwner(wanted.owner());
                }
            }
        }
    }

    private static PosixFileAttributeView view(Path file) {
        return Files.getFileAttributeView(file, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
    }

    /** Names the file, its owner and the remedy, if a denied access has caused this failure. */
    public static Optional<String> denial(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof AccessDeniedException denied && denied.getFile() != null) {
                return Optional.of(
                        denied.getFile() + ": permission denied for the user " + System.getProperty("user.name")
                                + owner(Path.of(denied.getFile()).toAbsolutePath())
                                + ". Run as the node's user, and give that user the node's folders with 'chown -R'");
            }
        }
        return Optional.empty();
    }

    /** The owner of the file, or of the nearest folder above it that this user may look at. */
    private static String owner(Path file) {
        try {
            return "; " + file + " belongs to " + Files.getOwner(file).getName();
        } catch (IOException hidden) {
            Path parent = file.getParent();
            return parent == null ? "" : owner(parent);
        }
    }
}
