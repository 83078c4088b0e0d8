package io.ottla.server.folders;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/** Logs which folders a start waits for. No health endpoint answers that early. */
record SlowFolders(List<Path> folders, Duration every, Consumer<String> log) {
    private static final Duration TELL_EVERY = Duration.ofSeconds(10);

    SlowFolders(List<Path> folders) {
        this(folders, TELL_EVERY, LoggerFactory.getLogger(SlowFolders.class)::warn);
    }

    /** Does this work on the folders. */
    <T> T during(Supplier<T> work) {
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        tellAfter(every, ended);
        try {
            return work.get();
        } finally {
            ended.complete(true);
        }
    }

    void run(Runnable work) {
        during(() -> {
            work.run();
            return true;
        });
    }

    private void tellAfter(Duration waited, CompletableFuture<?> ended) {
        CompletableFuture.delayedExecutor(every.toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
                .execute(() -> {
                    if (!ended.isDone()) {
                        log.accept("the start has waited " + waited.toSeconds() + " s for " + folders
                                + "; check the disks, or unmount a volume that hangs to start without it");
                        tellAfter(waited.plus(every), ended);
                    }
                });
    }
}
