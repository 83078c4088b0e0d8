package io.ottla.tier.read;

import io.ottla.tier.format.Manifest;
import io.ottla.tier.format.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/**
 * What stays in memory of a manifest's timestamps: the largest one below some of its offsets. The steps are single entries at the end,
 * where the local log begins, and grow towards the start.
 */
final class Timeline {
    /** A step covers one entry, and this part of the entries after it. */
    private static final int STEP_PART = 8;

    private final String manifestKey;

    /** Offsets that fall, each followed by the largest timestamp below it. */
    private final long[] steps;

    Timeline(String manifestKey, Manifest manifest) {
        this.manifestKey = manifestKey;
        List<Span> spans = new ArrayList<>(manifest.pages());
        spans.addAll(manifest.entries());
        long[] largestMs = new long[spans.size()];
        for (int index = 0; index < largestMs.length; index++) {
            largestMs[index] = Math.max(spans.get(index).maxTimestampMs(), index == 0 ? -1 : largestMs[index - 1]);
        }
        LongStream.Builder found = LongStream.builder();
        for (int index = spans.size() - 1; index >= 0; index -= 1 + (spans.size() - index) / STEP_PART) {
            found.add(spans.get(index).nextOffset()).add(largestMs[index]);
        }
        this.steps = found.build().toArray();
    }

    /** True only if this manifest has no record below the offset with a timestamp at or past this one. */
    boolean excludes(String key, long timestampMs, long belowOffset) {
        for (int at = 0; key.equals(manifestKey) && at < steps.length && steps[at] >= belowOffset; at += 2) {
            if (steps[at + 1] < timestampMs) {
                return true;
            }
        }
        return false;
    }
}
