package io.ottla.storage.disk;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.PlatformManagedObject;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Recognizes the errors for a full disk and for too many open files, which Java reports in the system's language. It learns the first message
 * by writing to Linux's {@code /dev/full}, and infers the second from the number of open files.
 */
final class SystemMessages {
    private static final Path ALWAYS_FULL = Path.of("/dev/full");

    /** The share of the limit that counts as reached. Files may have been closed between the failure and the count. */
    private static final double NEAR = 0.95;

    static final SystemMessages OF_THIS_MACHINE = new SystemMessages(
            messageOfFullDisk(), () -> isNearLimitOfFiles(ManagementFactory.getOperatingSystemMXBean()));

    private final String fullDisk;
    private final BooleanSupplier nearLimitOfFiles;

    /**
     * The messages to classify must be in lower case.
     *
     * @param fullDisk the system's message for a full disk
     * @param nearLimitOfFiles whether the process has about as many open files as it may
     */
    SystemMessages(String fullDisk, BooleanSupplier nearLimitOfFiles) {
        this.fullDisk = fullDisk.toLowerCase(Locale.ROOT);
        this.nearLimitOfFiles = nearLimitOfFiles;
    }

    boolean saysOutOfSpace(String reason) {
        return reason.contains(fullDisk)
                || reason.contains("no space left")
                || reason.contains("not enough space on the disk")
                || reason.contains("quota");
    }

    /** A message in an unknown language counts as this error if the process is near its limit of open files. */
    boolean saysTooManyOpenFiles(String reason) {
        return reason.contains("too many open files") || (!isEnglish(reason) && nearLimitOfFiles.getAsBoolean());
    }

    /** Whether the system speaks English, so that all its messages are understood. */
    private boolean isEnglish(String reason) {
        return fullDisk.contains("no space left") || reason.contains("input/output error");
    }

    private static String messageOfFullDisk() {
        try (FileChannel full = Disk.real().open(ALWAYS_FULL, Disk.Mode.READ_WRITE)) {
            full.write(ByteBuffer.allocate(1));
            return DiskErrors.NO_SPACE_LEFT;
        } catch (FileSystemException noSuchFile) {
            return DiskErrors.NO_SPACE_LEFT;
        } catch (IOException asWished) {
            return String.valueOf(asWished.getMessage());
        }
    }

    /** False on a system that does not count open files. */
    static boolean isNearLimitOfFiles(PlatformManagedObject system) {
        return system instanceof UnixOperatingSystemMXBean unix
                && isNearLimit(unix::getOpenFileDescriptorCount, unix.getMaxFileDescriptorCount());
    }

    /** Counting open files needs a descriptor itself. The JDK throws {@link InternalError} if none is free. */
    static boolean isNearLimit(LongSupplier openFiles, long limit) {
        try {
            return openFiles.getAsLong() >= NEAR * limit;
        } catch (InternalError noDescriptorFree) {
            return true;
        }
    }
}
