package io.ottla.storage.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NioDiskTest {
    @TempDir
    Path folder;

    @Test
    void aSecondInstanceInTheSameProcessDoesNotTakeTheLockFromTheFirst() throws Exception {
        Path link = Files.createSymbolicLink(folder.resolve("link"), Files.createDirectory(folder.resolve("data")));
        try (AutoCloseable first = Disk.real().lock(folder.resolve("data").resolve(".lock"))) {
            assertThatThrownBy(() -> Disk.real().lock(folder.resolve("data").resolve(".lock")))
                    .isInstanceOf(LogDirLockedException.class);
            assertThatThrownBy(() -> Disk.real().lock(link.resolve(".lock"))).isInstanceOf(LogDirLockedException.class);

            assertThat(first).isNotNull();
            assertThat(canAnotherProcessLock()).isFalse();
        }
        assertThat(canAnotherProcessLock()).isTrue();
        Disk.real().lock(folder.resolve("data").resolve(".lock")).close();
    }

    @Test
    void aLockOfAnotherProcessIsRefusedUntilThatEnds() throws Exception {
        Path file = folder.resolve(".lock");
        Process holder = start(HoldLock.class, file);
        try {
            assertThat(holder.getInputStream().read()).isEqualTo(HoldLock.HELD);
            assertThatThrownBy(() -> Disk.real().lock(file)).isInstanceOf(LogDirLockedException.class);
        } finally {
            holder.getOutputStream().close();
            holder.waitFor();
        }
        Disk.real().lock(file).close();
    }

    @Test
    void aLockThatCannotBeOpenedIsNotRememberedAsHeld() throws IOException {
        Path notAFile = Files.createDirectory(folder.resolve(".lock"));

        assertThatThrownBy(() -> Disk.real().lock(notAFile)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> Disk.real().lock(notAFile)).isInstanceOf(IOException.class);
    }

    /** The files of a zip archive have no key, like those of Windows. */
    @Test
    void aFileWithoutAKeyIsKnownByItsRealPath() throws Exception {
        try (FileSystem zip = FileSystems.newFileSystem(folder.resolve("a.zip"), Map.of("create", "true"))) {
            AutoCloseable first = Disk.real().lock(zip.getPath("/lock"));

            assertThatThrownBy(() -> Disk.real().lock(zip.getPath("/./lock")))
                    .isInstanceOf(LogDirLockedException.class);
            first.close();
        }
    }

    private boolean canAnotherProcessLock() throws IOException, InterruptedException {
        return start(TryLock.class, folder.resolve("data").resolve(".lock")).waitFor() == 0;
    }

    private static Process start(Class<?> main, Path lock) throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return new ProcessBuilder(java, "-cp", System.getProperty("java.class.path"), main.getName(), lock.toString())
                .start();
    }

    /** Another process, that holds the lock until its input ends. */
    static final class HoldLock {
        static final int HELD = 1;

        private HoldLock() {}

        public static void main(String[] files) throws Exception {
            AutoCloseable lock = Disk.real().lock(Path.of(files[0]));
            System.out.write(HELD);
            System.out.flush();
            System.in.readAllBytes();
            lock.close();
        }
    }

    /** Another process, that exits with 0 if it gets the lock. */
    static final class TryLock {
        private TryLock() {}

        public static void main(String[] files) throws Exception {
            try (AutoCloseable lock = Disk.real().lock(Path.of(files[0]))) {
                System.exit(lock == null ? 2 : 0);
            } catch (LogDirLockedException held) {
                System.exit(1);
            }
        }
    }
}
