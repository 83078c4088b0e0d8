package io.ottla.actors.metadata.tier;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names a manifest, and says enough of it to tell when a new one is due.
 *
 * @param key its object; after a restore that is another cluster's
 * @param start the log start that it lists
 * @param topicHash of the topic's name, partition count and settings that it lists
 */
public record ManifestName(String key, int checksum, long start, int topicHash) {
    private static final Pattern STAMP = Pattern.compile(".*/\\d{20}-(\\d{1,10})-\\p{XDigit}+");

    /** Whether the key shows that a leader of this epoch or an earlier one has written the manifest. */
    public boolean isWrittenBy(int latestEpoch) {
        Matcher stamp = STAMP.matcher(key);
        return stamp.matches() && Long.parseLong(stamp.group(1)) <= latestEpoch;
    }
}
