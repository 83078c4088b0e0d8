package io.ottla.storage.segment;

import io.ottla.storage.disk.StorageException;

/**
 * Deletes files that are no longer part of a log. Run it once, {@link #delayMs} after it was returned, on a thread that may block. If it
 * never runs, the next opening of the log directory deletes the files.
 */
public final class Deletion implements Runnable {
    private final String what;
    private final long delayMs;
    private final Runnable work;

    public Deletion(String what, long delayMs, Runnable work) {
        this.what = what;
        this.delayMs = delayMs;
        this.work = work;
    }

    /** How long to wait, in milliseconds: {@code file.delete.delay.ms}. */
    public long delayMs() {
        return delayMs;
    }

    /** Deletes the files. Throws {@link StorageException} when the disk fails. */
    @Override
    public void run() {
        work.run();
    }

    @Override
    public String toString() {
        return "deletion of " + what;
    }
}
