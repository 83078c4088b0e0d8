package io.ottla.streams.store;

import java.util.OptionalInt;
import java.util.function.Consumer;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.processor.StateStore;

/**
 * What a typed store asks of the byte store below it, beyond Kafka's interfaces. The defaults are the answers for a byte store of
 * the application, which gets Kafka's calls and no others.
 */
interface ByteLayer {
    /** The layer of every byte store of the application. */
    ByteLayer CUSTOM = new ByteLayer() {};

    static ByteLayer of(StateStore bytes) {
        return bytes instanceof ByteLayer layer ? layer : CUSTOM;
    }

    default boolean isCustom() {
        return true;
    }

    /** Runs restores that need not be readable before the last is done. */
    default void restoreTogether(RecordRestoreCallback callback, Runnable restores) {
        callback.together(restores);
    }

    /** Runs writes that must be readable but must not survive a crash. */
    default void stage(Runnable writes) {
        writes.run();
    }

    /** The staged writes may survive a crash from now on. */
    default void persistStaged() {}

    default boolean canBeTransactional() {
        return false;
    }

    default void setTransactional(boolean value) {}

    default boolean isTransactional() {
        return false;
    }

    default void commitTransaction() {}

    /** Makes closing leave the files as a crash would, if they may get uncommitted writes. */
    default void dropUnflushedWrites() {}

    /** Adds the offset of the transaction's last changelog record to it, if the store must not get a record twice. */
    default void noteLastOffset(long offset) {}

    /** The last offset that {@link #noteLastOffset} has recorded, or -1. */
    default long lastNotedOffset() {
        return -1;
    }

    /** From now on, entries stay readable for as long as a cache of this budget would hold them. */
    default void delayExpiry(CacheBudget budget) {}

    /** Whether a time is past the retention, even if its entries are still readable. */
    default boolean pastRetention(long time) {
        return false;
    }

    /** The number of the last duplicate in a window, if the store counts them itself. */
    default OptionalInt lastDuplicate() {
        return OptionalInt.empty();
    }

    /** Returns whether the store ever reports an eviction. */
    default boolean reportEvictions(Consumer<Bytes> listener) {
        return false;
    }
}
