package io.ottla.storage.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.simulated.FileAccess;
import io.ottla.storage.simulated.InMemoryDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DiskWatchTest {
    private static final Path FILE = Path.of("/logs/0.log");

    private final DiskWatch watch = new DiskWatch();

    @Test
    void aCallWaitsFromTheLookThatFirstSeesItUntilItReturns() {
        int first = watch.begin("reading", FILE);
        assertThat(watch.look(60_000)).contains(new DiskWatch.Waiting("reading", FILE, 0));
        int second = watch.begin("writing", FILE);
        watch.look(500);

        assertThat(watch.look(500)).contains(new DiskWatch.Waiting("reading", FILE, 1_000));
        watch.end(first);
        watch.begin("reading", FILE);
        assertThat(watch.look(500)).contains(new DiskWatch.Waiting("writing", FILE, 1_000));
        watch.end(second);
        assertThat(watch.look(500)).contains(new DiskWatch.Waiting("reading", FILE, 500));
    }

    @Test
    void moreCallsThanPlacesStillRun() {
        List<Integer> places = IntStream.rangeClosed(0, DiskWatch.PLACES)
                .mapToObj(call -> watch.begin("reading", FILE))
                .toList();

        places.forEach(watch::end);

        assertThat(watch.look(0)).isEmpty();
    }

    @Test
    void readsAndWritesAreSeenOnEveryThreadAndForcesWhereClientsWait() throws Exception {
        assertThat(seenOnANewThread(false)).containsExactly("writing", "reading", "nothing");
        assertThat(seenOnANewThread(true)).containsExactly("writing", "reading", "forcing");
    }

    private List<String> seenOnANewThread(boolean awaited) throws Exception {
        FutureTask<List<String>> task = new FutureTask<>(() -> {
            if (awaited) {
                DiskWatch.clientsAwaitThisThread();
            }
            return useAFile();
        });
        new Thread(task).start();
        return task.get();
    }

    private List<String> useAFile() throws IOException {
        List<String> seen = new ArrayList<>();
        InMemoryDisk memory = new InMemoryDisk();
        Disk disk = new WatchedDisk(memory, watch);
        disk.createDirectories(FILE.getParent());
        for (FileAccess access : List.of(FileAccess.WRITE, FileAccess.READ, FileAccess.FORCE)) {
            memory.beforeNext(
                    access,
                    ".log",
                    file -> seen.add(
                            watch.look(0).map(DiskWatch.Waiting::action).orElse("nothing")));
            try (FileChannel channel = disk.open(FILE, Disk.Mode.CREATE)) {
                Io.writeFully(channel, ByteBuffer.allocate(1), 0);
                Io.readFully(channel, ByteBuffer.allocate(1), 0);
                channel.force(true);
            }
        }
        assertThat(watch.look(0)).isEqualTo(Optional.empty());
        return seen;
    }
}
