package io.ottla.keys;

import io.ottla.text.TextSource;
import java.io.IOException;
import java.net.URI;
import java.security.Key;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwx.JsonWebStructure;
import org.jose4j.keys.resolvers.JwksVerificationKeyResolver;
import org.jose4j.keys.resolvers.VerificationKeyResolver;
import org.jose4j.lang.JoseException;
import org.jose4j.lang.UnresolvableKeyException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The cached public keys of a token issuer. Logins never wait for the issuer; a background thread refreshes the keys. Thread-safe. */
public final class IssuerKeys implements VerificationKeyResolver {
    private static final Logger log = LoggerFactory.getLogger(IssuerKeys.class);

    /** Anybody can name an unknown key, so this limits the requests to the issuer. */
    private static final long MIN_REFRESH_MS = 5_000;

    private final String name;
    private final TextSource source;
    private final long refreshMs;
    private final LongUnaryOperator backoff;
    private volatile List<JsonWebKey> keys = List.of();
    private volatile boolean keyMissed;
    private long attemptedMs;
    private long backoffMs;
    private boolean failing;

    /**
     * Reads a file at once, and a web address at the first {@link #refresh}.
     *
     * @param name names the address in the log
     * @param refreshMs how long keys from a web address are used; a file is read at every refresh
     * @param backoff the pause in ms after a failed read, given the previous pause or 0
     * @throws IllegalArgumentException if the address is not file:, http: or https:
     */
    public IssuerKeys(String name, URI address, long refreshMs, LongUnaryOperator backoff) throws IOException {
        this.name = name;
        this.source = new TextSource(address);
        this.refreshMs = refreshMs;
        this.backoff = backoff;
        if (source.isFile()) {
            keys = read(source);
        }
    }

    /** The number of known keys; 0 until the first successful read. */
    public int size() {
        return keys.size();
    }

    /** Does no I/O. An unknown key brings the next refresh forward, because the issuer may have a new one. */
    @Override
    public Key resolveKey(JsonWebSignature token, List<JsonWebStructure> context) throws UnresolvableKeyException {
        try {
            return new JwksVerificationKeyResolver(keys).resolveKey(token, context);
        } catch (UnresolvableKeyException unknown) {
            keyMissed = true;
            throw unknown;
        }
    }

    /** Reads the keys if that is due. A failure keeps the old keys. Blocks. */
    public synchronized void refresh(long nowMs) {
        if (Math.abs(nowMs - attemptedMs) < intervalMs()) {
            return;
        }
        attemptedMs = nowMs;
        keyMissed = false;
        try {
            keys = read(source);
            backoffMs = 0;
            failing = false;
        } catch (IOException e) {
            if (!failing) {
                log.warn("Cannot read {}; retrying, and keeping {} known keys: {}", name, keys.size(), e.toString());
            }
            failing = true;
            backoffMs = backoff.applyAsLong(backoffMs);
        }
    }

    private long intervalMs() {
        if (failing || source.isFile() || keys.isEmpty()) {
            return backoffMs;
        }
        return keyMissed ? Math.min(refreshMs, MIN_REFRESH_MS) : refreshMs;
    }

    /** Shared secrets in a published key set would let anybody sign, so they are left out. */
    private static List<JsonWebKey> read(TextSource source) throws IOException {
        try {
            List<JsonWebKey> found = new JsonWebKeySet(source.read())
                    .getJsonWebKeys().stream()
                            .filter(PublicJsonWebKey.class::isInstance)
                            .toList();
            if (found.isEmpty()) {
                throw new IOException("the key set has no public key");
            }
            return found;
        } catch (JoseException | RuntimeException e) {
            throw new IOException("the document is not a JSON Web Key Set", e);
        }
    }
}
