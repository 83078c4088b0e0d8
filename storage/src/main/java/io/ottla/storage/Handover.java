package io.ottla.storage;

import io.ottla.storage.epoch.EpochStart;
import io.ottla.storage.producer.AbortedTransaction;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The state that an empty log needs to continue at an offset as if it had the earlier records.
 *
 * @param epochs the leader epochs of those records
 * @param producers the content of a producer snapshot at the offset
 * @param aborted includes those transactions open at the offset that were aborted later; the other open ones were committed
 */
public record Handover(long offset, List<EpochStart> epochs, ByteBuffer producers, List<AbortedTransaction> aborted) {}
