package io.ottla.storage;

import io.ottla.storage.producer.ProducerStates;

/**
 * A log read from its folder.
 *
 * @param segments its segments
 * @param notes its notes
 * @param sealed its holes and gaps
 * @param epochs its leader epochs
 * @param areEpochsStored whether the checkpoint has those
 * @param producers its producers
 * @param startOffset its first offset
 * @param endOffset the offset behind its last record
 * @param forcedTo what was made anew begins here, so that only what lies below can have been forced; the largest long where that was nothing
 */
record LoadedLog(
        SegmentList segments,
        LogNotes notes,
        SealedSegments sealed,
        LeaderEpochs epochs,
        boolean areEpochsStored,
        ProducerStates producers,
        long startOffset,
        long endOffset,
        long forcedTo) {}
