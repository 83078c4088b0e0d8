package io.ottla.multinode.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.UserDefinedFileAttributeView;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.OS;

/**
 * The disk of one node, which fails as the test says. The node runs with {@code peers/faulty_disk.c} preloaded. That needs Linux
 * and a C compiler, but no root.
 */
public final class FaultyDisk {
    private static final String DURABLE = "durable";
    private static final int BLOCK_BYTES = 4_096;

    private final Path library;
    private final Path folder;

    /** The names are those of the library's rules. */
    public enum Fault {
        /** Writes, fsyncs and changes of folders do not return. */
        WRITES_HANG,
        /** Reads do not return, except from files that the process has written, which count as cached. */
        READS_HANG,
        /** EIO. */
        WRITES_FAIL,
        /** EIO. */
        READS_FAIL,
        /** EACCES when a file is opened for writing. */
        WRITING_DENIED,
        /** EACCES when a file is opened. */
        OPENING_DENIED,
        /** ENOSPC, and no free bytes. Deleting files makes no room. */
        FULL
    }

    private FaultyDisk(Path library, Path folder) {
        this.library = library;
        this.folder = folder;
    }

    /** Compiles the library into a folder, or skips the test. Returns so many disks, which work. */
    public static List<FaultyDisk> create(int count, Path folder) {
        Requirement.require(OS.LINUX.isCurrentOs(), "disk faults need Linux");
        Path library = folder.resolve("faulty_disk.so");
        String source = Build.peerSources().resolve("faulty_disk.c").toString();
        ClientProcess.Result compiled = ClientProcess.command(
                        "cc", "-shared", "-fPIC", "-o", library.toString(), source, "-ldl", "-lpthread")
                .run();
        Requirement.require(compiled.exitCode() == 0, "cc needs glibc's headers (libc6-dev): " + compiled.err());
        try {
            Requirement.require(
                    Files.getFileStore(folder).supportsFileAttributeView(UserDefinedFileAttributeView.class),
                    "the file system of " + folder + " needs extended attributes");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot find the file system of " + folder, e);
        }
        return Stream.generate(() -> new FaultyDisk(library, Folders.fresh(folder, "disk")))
                .limit(count)
                .toList();
    }

    /** The settings of a node on this disk. */
    public NodeSettings under(NodeSettings settings) {
        return settings.withEnvironment("LD_PRELOAD", library.toString())
                .withEnvironment("FAULTY_DISK", folder.toString());
    }

    /** Begins these faults for all paths that begin like this one. They replace earlier faults. */
    public void fail(Path prefix, Fault... faults) {
        rules(Stream.of(faults).map(fault -> fault + " 0 " + prefix + "\n").collect(Collectors.joining()));
    }

    /** Delays each write, and each read that is not cached. */
    public void slowDown(Path prefix, Duration delay) {
        rules("SLOW " + delay.toMillis() + " " + prefix + "\n");
    }

    /** Makes a folder a disk of this size. */
    public void limit(Path data, long bytes) {
        rules("CAPACITY " + bytes / 1_024 + " " + data + "\n");
    }

    /** Whether the present fault has met a call of the node. */
    public boolean hasStruck() {
        return Files.exists(folder.resolve("struck"));
    }

    /** Ends the fault. Calls that hang go on. */
    public void repair() {
        Folders.delete(folder.resolve("rules"));
    }

    private void rules(String text) {
        if (hasStruck()) {
            Folders.delete(folder.resolve("struck"));
        }
        Folders.write(folder.resolve("rules"), text);
    }

    /** Makes the files under a folder durable, as the kernel does some time after a write. The node may run. */
    public static void writeBack(Path data) {
        for (Path file : Folders.files(data)) {
            try {
                Files.setAttribute(
                        file,
                        "user:" + DURABLE,
                        String.valueOf(Files.size(file)).getBytes(StandardCharsets.US_ASCII));
            } catch (IOException e) {
                if (Files.exists(file)) {
                    throw new UncheckedIOException("cannot mark " + file + " as durable", e);
                }
            }
        }
    }

    /**
     * Does to the files of a killed node what a power failure does. What was appended since the last fsync is lost, or cut
     * anywhere, or has a block of zeros. Names, and bytes that were overwritten in place, stay.
     *
     * @return how many files had such bytes
     */
    public static int losePower(Path data, Random random) {
        int changed = 0;
        for (Path file : Folders.files(data)) {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                long durable = durableBytes(file);
                if (durable < channel.size()) {
                    tear(channel, durable, random);
                    changed++;
                }
            } catch (IOException e) {
                throw new UncheckedIOException("cannot tear " + file, e);
            }
        }
        writeBack(data);
        return changed;
    }

    private static void tear(FileChannel file, long durable, Random random) throws IOException {
        long at = random.nextLong(durable, file.size());
        switch (random.nextInt(3)) {
            case 0 -> file.truncate(durable);
            case 1 -> file.truncate(at);
            default -> file.write(ByteBuffer.allocate((int) Math.min(BLOCK_BYTES, file.size() - at)), at);
        }
    }

    private static long durableBytes(Path file) throws IOException {
        return Files.readAttributes(file, "user:*").get(DURABLE) instanceof byte[] text
                ? Long.parseLong(new String(text, StandardCharsets.US_ASCII))
                : 0;
    }
}
