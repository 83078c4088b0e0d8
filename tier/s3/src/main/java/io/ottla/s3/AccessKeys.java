package io.ottla.s3;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.tier.store.StoreException;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;

/** The two keys in a node's settings. If those refer to files, it follows the files. Any thread. */
final class AccessKeys implements AwsCredentialsProvider {
    private static final Logger LOG = LoggerFactory.getLogger(AccessKeys.class);
    private static final long READ_EVERY_MS = 1_000;

    private final BrokerSettings settings;
    private final LongSupplier uptimeMs;
    private AwsBasicCredentials keys;
    private long readAtMs;
    private boolean unreadable;

    /** Fails with REFUSED if a key is missing or malformed. */
    AccessKeys(BrokerSettings settings, LongSupplier uptimeMs) throws StoreException {
        this.settings = settings;
        this.uptimeMs = uptimeMs;
        this.readAtMs = uptimeMs.getAsLong();
        this.keys = read(settings);
    }

    /** A file may be empty while it is replaced, so the last keys stay in use until there are new ones. */
    @Override
    public synchronized AwsCredentials resolveCredentials() {
        if (uptimeMs.getAsLong() - readAtMs >= READ_EVERY_MS) {
            readAtMs = uptimeMs.getAsLong();
            try {
                AwsBasicCredentials found = read(settings);
                // The files may have been replaced between the two keys.
                if (!found.equals(keys) && found.equals(read(settings))) {
                    keys = found;
                    LOG.info("the keys for S3 have been replaced");
                }
                unreadable = false;
            } catch (StoreException failure) {
                if (!unreadable) {
                    LOG.warn("{}; the earlier keys for S3 stay in use", failure.getMessage());
                }
                unreadable = true;
            }
        }
        return keys;
    }

    private static AwsBasicCredentials read(BrokerSettings settings) throws StoreException {
        String access = key(S3Settings.ACCESS_KEY, settings::findFollowed);
        if (!access.matches("\\p{Graph}+")) {
            throw S3Settings.wrong(S3Settings.ACCESS_KEY + " has a space or a character outside of ASCII");
        }
        return AwsBasicCredentials.create(access, key(S3Settings.SECRET_KEY, settings::findSecret));
    }

    private static String key(String name, Function<String, Optional<String>> values) throws StoreException {
        try {
            return values.apply(name)
                    .map(String::strip)
                    .filter(value -> !value.isEmpty())
                    .orElseThrow(() -> S3Settings.wrong(
                            name + " is not set; set both keys, or " + S3Settings.CREDENTIALS + "=chain"));
        } catch (IllegalArgumentException unresolved) {
            throw S3Settings.wrong("cannot read " + name + ": " + unresolved.getMessage());
        }
    }
}
