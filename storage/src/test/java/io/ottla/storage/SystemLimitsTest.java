package io.ottla.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskErrors;
import io.ottla.storage.disk.FileHandles;
import io.ottla.storage.disk.PageCache;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.segment.Segment;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.simulated.InMemoryDisk;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Running out of file descriptors or of space for directory entries is no disk failure. */
class SystemLimitsTest {
    private final InMemoryDisk disk = new InMemoryDisk();
    private final Map<String, String> nextErrorByMethod = new HashMap<>();
    private final LogDirectory directory = Fixture.directory(limitedDisk());
    private final PartitionLog log = Fixture.open(directory, CompactionRig.COMPACTED);

    @Test
    void tooManyOpenFilesDuringAFlushDoNotFailTheDirectory() {
        CompactionRig.put(log, "key", "value");
        nextErrorByMethod.put("syncDirectory", "Too many open files");

        assertThatThrownBy(() -> Fixture.flush(log))
                .satisfies(failure -> assertThat(directory.isFailedBy(failure)).isFalse());
    }

    @Test
    void aSegmentSwapOnAFullDiskChangesNothingAndCanBeRetried() {
        CompactionRig.seal(log);
        List<CompactionRig.Kept> before = CompactionRig.records(log.view());
        nextErrorByMethod.put("rename", DiskErrors.NO_SPACE_LEFT);

        assertThat(CompactionRig.compact(log, Fixture.NOW).isVoid()).isTrue();

        assertThat(CompactionRig.records(log.view())).isEqualTo(before);
        assertThat(disk.files()).noneMatch(file -> file.toString().endsWith(SegmentFiles.CLEANED));
        assertThat(CompactionRig.compact(log, Fixture.NOW).isVoid()).isFalse();
    }

    @Test
    void evictionClosesFlushedFilesFirst() throws IOException {
        FileHandles handles = new FileHandles(disk, 2, new PageCache(1_000));
        Segment written = Segment.create(handles, Fixture.ROOT, 0, Fixture.NOW);
        written.write(ByteBuffer.allocate(1));

        for (int base = 1; base < 5; base++) {
            Segment.create(handles, Fixture.ROOT, base, Fixture.NOW)
                    .log()
                    .acquire()
                    .release();
        }

        assertThat(written.log().isOpen()).isTrue();
        assertThat(handles.openCount()).isEqualTo(2);
    }

    private Disk limitedDisk() {
        return (Disk) Proxy.newProxyInstance(
                Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, (proxy, method, arguments) -> {
                    String error = nextErrorByMethod.remove(method.getName());
                    if (error != null) {
                        throw new FileSystemException("file", null, error);
                    }
                    try {
                        return method.invoke(disk, arguments);
                    } catch (InvocationTargetException failed) {
                        throw failed.getTargetException();
                    }
                });
    }
}
