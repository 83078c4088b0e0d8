package io.ottla.tier.format;

import io.ottla.actors.metadata.tier.Tombstone;
import io.ottla.tier.store.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Since when a topic's folder is kept but not in use, and why. Both are part of an object's key, because no object may change (safety rule
 * T3).
 */
public record Retirement(Tombstone.Kept why, long sinceMs) {
    private static final String FOLDER = "/retired";
    private static final Pattern KEY = Pattern.compile(".*" + FOLDER + "/(DELETED|REPLACED)-(\\d{1,18})");

    /** The latest retirement of a topic's folder. */
    public static Optional<Retirement> of(ObjectStore store, String topicFolder) throws IOException {
        List<Retirement> found = new ArrayList<>();
        store.list(topicFolder + FOLDER, object -> {
            Matcher key = KEY.matcher(object.key());
            if (key.matches()) {
                found.add(new Retirement(Tombstone.Kept.valueOf(key.group(1)), Long.parseLong(key.group(2))));
            }
        });
        return found.stream().max(Comparator.comparingLong(Retirement::sinceMs));
    }

    /** Whether a key is a retirement's. */
    public static boolean isKey(String key) {
        return KEY.matcher(key).matches();
    }

    /** The key of this retirement's object in a topic's folder. */
    public String key(String topicFolder) {
        return topicFolder + FOLDER + "/" + why + "-" + sinceMs;
    }
}
