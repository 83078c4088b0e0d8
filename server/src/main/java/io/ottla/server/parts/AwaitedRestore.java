package io.ottla.server.parts;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.metadata.ForgottenCopies;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.tier.work.BackupSettings;
import java.util.Optional;

/** Holds a part back while older folders wait for their records: a log that is written first cannot be filled (safety rule D6). Thread-safe. */
final class AwaitedRestore {
    /** The leaders look at their copies within this time of a start, unless the store is down. */
    private static final long FIRST_LOOKS_MS = 3_000;

    private long startingAtMs;

    AwaitedRestore(long nowMs) {
        startingAtMs = nowMs;
    }

    synchronized Optional<String> obstacle(MetadataImage image, BrokerSettings settings, boolean starting, long nowMs) {
        startingAtMs = starting ? nowMs : startingAtMs;
        if (!settings.getBoolean(BackupSettings.ENABLE)) {
            return Optional.empty();
        }
        if (ForgottenCopies.existIn(image)) {
            return Optional.of(
                    "the backup has records that the logs lack, as after older folders were put back; run 'ottla tier restore --in-place', or give them up with 'ottla tier erase'");
        }
        return Optional.of("the backup is being compared with the logs")
                .filter(_ -> !image.tiers().backups().isEmpty() && nowMs - startingAtMs < FIRST_LOOKS_MS);
    }
}
