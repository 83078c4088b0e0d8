package io.ottla.keys;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads one thing again when its files or settings have changed. An unusable change is logged once and retried, and what was
 * loaded before stays in use. One thread refreshes it at intervals.
 */
public final class Reloader {
    /** A failed reload is retried after this many refreshes: a certificate may become valid without any change. */
    public static final int REFRESHES_PER_RETRY = 10;

    private static final Logger log = LoggerFactory.getLogger(Reloader.class);

    private final String owner;
    private final String subject;
    private Object seen;
    private long refreshes;
    private volatile @Nullable String failure;

    /**
     * The log says "{@code owner} cannot apply its new {@code subject}".
     *
     * @param version taken before the first load, so that a change during it is noticed
     */
    public Reloader(String owner, String subject, Object version) {
        this.owner = owner;
        this.subject = subject;
        this.seen = version;
    }

    /** A value that changes when the file is written or replaced, also behind a symbolic link. */
    public static String versionOf(String file) {
        try {
            Path path = Path.of(file);
            BasicFileAttributes attributes = Files.readAttributes(path, BasicFileAttributes.class);
            return attributes.fileKey() + " " + attributes.lastModifiedTime() + " " + attributes.size() + " "
                    + Files.isReadable(path);
        } catch (IOException | IllegalArgumentException e) {
            return "unreadable";
        }
    }

    /** Runs the reload if the version has changed or a retry is due. Returns whether it ran and succeeded. */
    public boolean refresh(Object version, Runnable reload) {
        boolean changed = !version.equals(seen);
        seen = version;
        refreshes++;
        if (!changed && !(isOutdated() && refreshes % REFRESHES_PER_RETRY == 0)) {
            return false;
        }
        try {
            reload.run();
            failure = null;
            return true;
        } catch (RuntimeException e) {
            String reason = String.valueOf(e.getMessage());
            if (!reason.equals(failure)) {
                log.warn("{} cannot apply its new {} and will retry: {}", owner, subject, reason);
            }
            failure = reason;
            return false;
        }
    }

    /** Whether the last change could not be applied. For any thread. */
    public boolean isOutdated() {
        return failure != null;
    }
}
