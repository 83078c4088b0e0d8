package io.ottla.storage;

import io.ottla.storage.epoch.LeaderEpochs;
import io.ottla.storage.producer.ProducerStates;
import io.ottla.storage.segment.SegmentList;

/**
 * A log as {@code LogLoader} has read it from its folder.
 *
 * @param sealed its holes and gaps
 * @param areEpochsStored whether the leader epoch checkpoint matches {@code epochs}
 * @param forcedTo recovery rebuilt files from this offset on, so they no longer count as flushed; {@code Long.MAX_VALUE} if none
 */
public record LoadedLog(
        SegmentList segments,
        LogNotes notes,
        SealedSegments sealed,
        LeaderEpochs epochs,
        boolean areEpochsStored,
        ProducerStates producers,
        long startOffset,
        long endOffset,
        long forcedTo) {}
