package io.ottla.tier.state;

import io.ottla.actors.metadata.tier.TierPointer;
import java.util.Optional;

/**
 * What a listing has shown of a partition's manifests (safety rule T13).
 *
 * @param newestVersion the greatest version among them; 0 without any
 * @param newest the key of the greatest, by version and leader epoch
 * @param lacksCommitted whether the manifest that the pointer named is missing
 */
public record StoreHistory(long newestVersion, Optional<String> newest, boolean lacksCommitted) {

    /**
     * Why the leader must write and delete nothing.
     *
     * @param localStart the first offset on the leader's disk; 0 if that is not known
     */
    public Optional<String> objection(TierPointer tier, long localStart) {

        if (newestVersion > tier.version() + 1 || (newestVersion > tier.version() && localStart > tier.next())) {
            return Optional.of("the store has manifest " + newestVersion + ", and the metadata knows only "
                    + tier.version() + "; 'ottla tier restore --in-place' adopts what the store has");
        }
        return lacksCommitted
                ? Optional.of("the store lacks manifest " + tier.version() + ", which the metadata names;"
                        + " put the objects back, or run 'ottla tier check'")
                : Optional.empty();
    }
}
