package io.ottla.storage.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.simulated.FileAccess;
import io.ottla.storage.simulated.InMemoryDisk;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A handle whose file is closed, opened or deleted by somebody else at the wrong moment. */
class FileHandleTest {
    private static final Path FILE = Path.of("/d/f");

    private final InMemoryDisk disk = new InMemoryDisk();
    private final FileHandles handles = new FileHandles(disk, 10, new PageCache(0));
    private final FileHandle handle = new FileHandle(handles, FILE);

    @BeforeEach
    void createTheFile() throws IOException {
        disk.createDirectories(FILE.getParent());
        AtomicFile.replace(disk, FILE, "content");
    }

    /** An interrupt of any reader closes a channel for all of them. */
    @Test
    void aChannelThatWasClosedIsOpenedAgainAndItsFsyncIsNoFailureOfTheDisk() throws IOException {
        OpenFile first = handle.acquire();
        first.written();
        first.channel().close();
        handle.forceWritten();
        assertThatThrownBy(first::force).isInstanceOf(ClosedChannelException.class);

        OpenFile second = handle.acquire();

        second.force();
        assertThat(second.channel().size()).isEqualTo(7);
    }

    @Test
    void twoWhoOpenAtOnceShareOneFile() {
        List<OpenFile> faster = new ArrayList<>();
        disk.beforeNext(FileAccess.OPEN, "", file -> faster.add(handle.acquire()));

        OpenFile slower = handle.acquire();

        assertThat(faster).containsExactly(slower);
        assertThat(handles.openCount()).isEqualTo(1);
    }

    @Test
    void aFileThatIsDeletedWhileItIsOpenedIsGone() {
        disk.beforeNext(FileAccess.OPEN, "", file -> {
            handle.markGone();
            disk.delete(file);
        });

        assertThat(handle.tryAcquire()).isEmpty();
    }

    @Test
    void aFileThatIsGivenUpWhileItIsOpenedClosesAfterThatUse() {
        disk.beforeNext(FileAccess.OPEN, "", file -> handle.markGone());
        OpenFile file = handle.acquire();

        file.release();

        assertThat(file.channel().isOpen()).isFalse();
    }

    @Test
    void closedFilesTakeNoPlaceAmongTheOpenOnes() {
        handle.acquire().release();

        for (int count = 0; count < 100; count++) {
            FileHandle passing = new FileHandle(handles, FILE);
            passing.acquire().release();
            passing.markGone();
        }

        assertThat(handle.isOpen()).isTrue();
    }

    @Test
    void forcesOnlyWhatIsOpenAndWritten() {
        disk.failNextForceOf("");
        handle.forceWritten();
        OpenFile file = handle.acquire();
        handle.forceWritten();

        file.written();

        assertThatThrownBy(handle::forceWritten).isInstanceOf(ForceFailedException.class);
    }

    @Test
    void theLastReleaseClosesForGood() {
        OpenFile file = handle.acquire();
        handle.evict();
        assertThat(handles.openCount()).isZero();
        assertThat(file.channel().isOpen()).isTrue();

        file.release();

        assertThat(file.channel().isOpen()).isFalse();
        assertThat(file.tryRetain()).isFalse();
        assertThatThrownBy(file::release).hasMessageContaining("released once more");
    }
}
