package io.ottla.storage.disk;

import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.Locale;

/** Classifies I/O errors: a failed disk, a full disk that can recover, or one partition's damaged log. */
public final class DiskErrors {
    /** What Linux, macOS and the simulated disk say when no block is left. */
    public static final String NO_SPACE_LEFT = "No space left on device";

    private static final List<String> BROKEN =
            List.of("input/output error", "read-only file system", "structure needs cleaning", "stale file handle");

    private DiskErrors() {}

    /** Whether the failure only means that the disk (or the user's quota of it) is full. */
    public static boolean isOutOfSpace(IOException failure) {
        return SystemMessages.OF_THIS_MACHINE.saysOutOfSpace(reason(failure));
    }

    /** Rethrows the failure unless the disk is full. For work that may be skipped on a full disk. */
    public static void throwUnlessOutOfSpace(IOException failure) throws IOException {
        if (!isOutOfSpace(failure)) {
            throw failure;
        }
    }

    /** Whether a full disk or the limit of open files caused the failure, so that a later attempt may succeed. */
    public static boolean isShortage(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof IOException error) {
                return isOutOfSpace(error) || SystemMessages.OF_THIS_MACHINE.saysTooManyOpenFiles(reason(error));
            }
        }
        return false;
    }

    /** Whether the node lacks a permission. That says nothing about the file's contents (safety rule P4). */
    public static boolean isDenied(Throwable failure) {
        return failure instanceof AccessDeniedException || failure.getCause() instanceof AccessDeniedException;
    }

    /**
     * Whether the exception alone proves that the disk has failed. Wrong contents, a failed read or a missing file do not;
     * {@code LogDirectory.isFailedBy} then probes the disk.
     */
    public static boolean isOfTheDisk(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ForceFailedException) {
                return true;
            }
            if (cause instanceof IOException error) {
                return isOfTheDisk(error);
            }
        }
        return false;
    }

    private static boolean isOfTheDisk(IOException failure) {
        if (failure instanceof FileSystemException) {
            // An open, list or rename can also fail because of a single file, so only known messages count.
            String reason = reason(failure);
            return BROKEN.stream().anyMatch(reason::contains);
        }
        return !isOutOfSpace(failure)
                && !isOfTheProcess(failure)
                && !(failure instanceof EOFException || failure instanceof ReadFailedException);
    }

    /** Whether the cause lies in this process and not in the disk: a closed channel, or too many open files. */
    public static boolean isOfTheProcess(IOException failure) {
        return failure instanceof ClosedChannelException
                || SystemMessages.OF_THIS_MACHINE.saysTooManyOpenFiles(reason(failure));
    }

    /** The system's error message in lower case, without the file name, which could contain any words. */
    private static String reason(IOException failure) {
        String reason = failure instanceof FileSystemException named ? named.getReason() : failure.getMessage();
        return String.valueOf(reason).toLowerCase(Locale.ROOT);
    }
}
