package io.ottla.server.lifecycle;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Waits for asynchronous work. Its failure is thrown as a {@link CompletionException}. */
public final class Awaits {
    private Awaits() {}

    /** The outcome of a stage that is bounded by this time. */
    public static <T extends @Nullable Object> T done(CompletionStage<T> stage, long seconds) {
        try {
            return stage.toCompletableFuture().get(seconds, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new IllegalStateException("not done after " + seconds + " s; the log says where it stands", e);
        } catch (InterruptedException e) {
            throw interrupted(e);
        } catch (ExecutionException e) {
            throw new CompletionException(e.getCause());
        }
    }

    /** The outcome of a stage that may wait for other nodes as long as it takes. */
    public static <T extends @Nullable Object> T done(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().get();
        } catch (InterruptedException e) {
            throw interrupted(e);
        } catch (ExecutionException e) {
            throw new CompletionException(e.getCause());
        }
    }

    /**
     * The outcome of a stage that waits for other nodes as long as it takes, unless what it needs ends before.
     *
     * @throws EndedFirst if that is so; nobody would ever complete the stage
     */
    public static <T extends @Nullable Object> T doneUnlessEnded(CompletionStage<T> stage, CompletionStage<?> end) {
        CompletableFuture<T> wanted = stage.toCompletableFuture();
        done(CompletableFuture.anyOf(wanted, end.toCompletableFuture()));
        if (!wanted.isDone()) {
            throw new EndedFirst();
        }
        return done(wanted);
    }

    /** Waits before something is tried again; not at all for 0 ms. */
    public static void pause(long millis) {
        try {
            TimeUnit.MILLISECONDS.sleep(millis);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /**
     * Runs work that calls Akka, and makes its checked exceptions unchecked. Akka throws them without declaring them: even
     * {@code tell} can throw {@link InterruptedException}.
     */
    public static <T> T unchecked(Callable<T> work) {
        try {
            return work.call();
        } catch (RuntimeException e) {
            throw e;
        } catch (InterruptedException e) {
            throw interrupted(e);
        } catch (Exception e) {
            throw new CompletionException(e);
        }
    }

    /**
     * Runs work that an interrupt must not cut short, on a thread of its own. An interrupt of the caller, before or meanwhile, is
     * still set afterwards.
     */
    public static void uninterruptibly(Runnable work) {
        try {
            CompletableFuture.runAsync(work, task -> new Thread(task, "ottla-closer").start())
                    .join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** What a stage needs has ended before the stage was done. */
    public static final class EndedFirst extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public EndedFirst() {
            super("the actor system ended before the node served");
        }
    }

    private static IllegalStateException interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        return new IllegalStateException("interrupted", e);
    }
}
