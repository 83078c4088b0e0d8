package io.ottla.tier;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.TierSettings;
import io.ottla.tier.store.DirectoryStore;
import io.ottla.tier.store.ObjectStore;
import io.ottla.tier.store.StoreException;
import io.ottla.tier.work.BackupSettings;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/** Opens the store that a node's settings name. */
public final class StoreUrl {
    private static final String FORMS = "; use s3://bucket/prefix or file:///folder";

    private StoreUrl() {}

    /** Opens an {@code s3://} URL. Another module implements it, so that its classes are loaded only for such a URL. */
    public interface S3 {
        /** Fails with REFUSED if the settings are wrong. */
        ObjectStore open(URI url, BrokerSettings settings) throws IOException;
    }

    /** Whether the settings mention tiered storage, rightly or not. */
    static boolean isMentioned(BrokerSettings settings) {
        return settings.getBoolean(TierSettings.SYSTEM_ENABLE)
                || settings.getBoolean(BackupSettings.ENABLE)
                || !text(settings).isEmpty();
    }

    private static String text(BrokerSettings settings) {
        return settings.findString(TierSettings.URL).orElse("").strip();
    }

    static ObjectStore open(BrokerSettings settings, S3 s3) throws IOException {
        URI url = parse(settings);
        return url.getScheme().equals("s3") ? s3.open(url, settings) : new DirectoryStore(Path.of(url));
    }

    /** The URL of a node that is to use a store, with the scheme {@code file} or {@code s3}. Fails with REFUSED if it is wrong. */
    public static Optional<URI> ifEnabled(BrokerSettings settings) throws StoreException {
        return settings.getBoolean(TierSettings.SYSTEM_ENABLE)
                        && !text(settings).isEmpty()
                ? Optional.of(parse(settings))
                : Optional.empty();
    }

    private static URI parse(BrokerSettings settings) throws StoreException {
        String text = text(settings);
        if (text.isEmpty()) {
            throw refused("this node has no " + TierSettings.URL + FORMS);
        }
        if (!settings.getBoolean(TierSettings.SYSTEM_ENABLE)) {
            throw refused(TierSettings.URL + " is set, but " + TierSettings.SYSTEM_ENABLE + " is false");
        }
        // Messages do not repeat the URL, because people put keys into it.
        String[] parts = text.split(":", 2);
        String scheme = parts[0].toLowerCase(Locale.ROOT);
        try {
            if (text.startsWith("/")) {
                return Path.of(text).toUri();
            } else if (scheme.equals("file") && parts.length == 2) {
                return folder(parts[1]).toUri();
            } else if (scheme.equals("s3") && parts.length == 2) {
                return new URI("s3:" + parts[1].replace(" ", "%20"));
            }
        } catch (URISyntaxException | IllegalArgumentException malformed) {
            throw refused(TierSettings.URL + " is malformed" + FORMS);
        }
        throw refused(TierSettings.URL + " names no kind of store that Ottla has" + FORMS);
    }

    /** People write paths as they are, so only a valid escape is taken for one. */
    private static Path folder(String afterScheme) throws StoreException {
        String path = afterScheme.replaceFirst("^//(localhost(?=/))?", "");
        if (!path.startsWith("/")) {
            throw refused(TierSettings.URL + " needs an absolute path after file://, so three slashes in all");
        }
        return Path.of(URLDecoder.decode(
                path.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), StandardCharsets.UTF_8));
    }

    private static StoreException refused(String message) {
        return new StoreException(StoreException.Kind.REFUSED, message);
    }
}
