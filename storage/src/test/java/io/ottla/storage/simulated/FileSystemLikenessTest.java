package io.ottla.storage.simulated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.NonWritableChannelException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The simulated disk answers as the real one does. */
class FileSystemLikenessTest {
    @TempDir
    Path folder;

    static Stream<Disk> disks() {
        return Stream.of(Disk.real(), new InMemoryDisk());
    }

    @ParameterizedTest
    @MethodSource("disks")
    void refusesWhatIsMissingOrNotEmpty(Disk disk) throws IOException {
        disk.createDirectories(folder);
        disk.open(folder.resolve("f"), Disk.Mode.CREATE).close();
        Path missing = folder.resolve("missing");

        assertThatThrownBy(() -> disk.open(missing.resolve("f"), Disk.Mode.CREATE))
                .isInstanceOf(NoSuchFileException.class);
        assertThatThrownBy(() -> disk.list(missing)).isInstanceOf(NoSuchFileException.class);
        assertThatThrownBy(() -> disk.rename(missing, folder.resolve("g"))).isInstanceOf(NoSuchFileException.class);
        assertThatThrownBy(() -> disk.delete(folder)).isInstanceOf(DirectoryNotEmptyException.class);
    }

    @ParameterizedTest
    @MethodSource("disks")
    void gathersScattersAndFillsHolesWithZeros(Disk disk) throws IOException {
        disk.createDirectories(folder);
        try (FileChannel channel = disk.open(folder.resolve("f"), Disk.Mode.CREATE)) {
            assertThat(channel.write(new ByteBuffer[] {bytes(1, 2), bytes(3, 4)}))
                    .isEqualTo(4);
            channel.truncate(2).write(bytes(5), 3);
            ByteBuffer[] parts = {ByteBuffer.allocate(1), ByteBuffer.allocate(3), ByteBuffer.allocate(1)};

            assertThat(channel.position(0).read(parts, 0, 1)).isEqualTo(1);
            assertThat(channel.read(parts, 1, 2)).isEqualTo(3);
            assertThat(parts[1].flip()).isEqualTo(bytes(2, 0, 5));
            assertThat(channel.read(parts, 2, 1)).isEqualTo(-1);
            assertThat(channel.read(ByteBuffer.allocate(0), 4)).isZero();
        }
    }

    @ParameterizedTest
    @MethodSource("disks")
    void refusesWritesToAReaderAndAllUseOfAClosedChannel(Disk disk) throws IOException {
        disk.createDirectories(folder);
        disk.open(folder.resolve("f"), Disk.Mode.CREATE).close();
        FileChannel reader = disk.open(folder.resolve("f"), Disk.Mode.READ);

        assertThatThrownBy(() -> reader.write(bytes(1))).isInstanceOf(NonWritableChannelException.class);
        reader.close();
        assertThatThrownBy(reader::size).isInstanceOf(ClosedChannelException.class);
    }

    private static ByteBuffer bytes(int... values) {
        ByteBuffer bytes = ByteBuffer.allocate(values.length);
        IntStream.of(values).forEach(value -> bytes.put((byte) value));
        return bytes.flip();
    }
}
