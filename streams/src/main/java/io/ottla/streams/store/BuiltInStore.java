package io.ottla.streams.store;

import org.apache.kafka.streams.processor.StateStore;

/** What a task asks of the engine's own stores, also where the application has wrapped one. */
public interface BuiltInStore extends StateStore {
    /** Writes, logs and reports all updates that a cache holds back. */
    default void flushCache() {}

    /** Drops what a cache has kept of a custom byte store, which others may change from now on. */
    default void forgetKeptValues() {}

    /** Whether a flush may forward records. */
    default boolean dirty() {
        return false;
    }

    /** Whether it rests on a byte store of the application. */
    default boolean hasCustomBytes() {
        return false;
    }

    /** From now on, writes stay on the heap until {@link #commitTransaction}. A store that cannot do so ignores it. */
    default void beginTransactions() {}

    /** Whether {@link #beginTransactions} has an effect. */
    default boolean canBeTransactional() {
        return false;
    }

    /** Names the last changelog record of the transaction that is about to be applied. */
    default void noteLastOffset(long offset) {}

    /** The last changelog record that the files are known to hold, or -1. It can lie behind the task's checkpoint. */
    default long lastNotedOffset() {
        return -1;
    }

    /** Applies the writes that wait. Call it when the brokers have committed them. */
    default void commitTransaction() {}

    /** Commits, and applies later writes at once. */
    default void endTransactions() {}

    /** Makes closing leave the files as a crash would. Call it only if a changelog can restore the rest. */
    default void dropUnflushedWrites() {}
}
