package io.ottla.keys;

import io.ottla.text.TextSource;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.security.Key;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.consumer.ErrorCodes;
import org.jose4j.jwt.consumer.InvalidJwtException;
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
    private volatile String trouble = "the issuer has not answered yet";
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
            keys = read(source, Optional::empty);
        }
    }

    /** The number of known keys; 0 until the first successful read. */
    public int size() {
        return keys.size();
    }

    /** Why no key is known, until the first successful read. It names no address and no file, so anybody may read it. */
    public Optional<String> missing() {
        return keys.isEmpty()
                ? Optional.of("the keys from " + name + " are not loaded yet: " + trouble)
                : Optional.empty();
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

    /** Why a token was refused, for the log. The library's own messages quote the token. */
    public String refusal(InvalidJwtException e) {
        if (e.getCause() instanceof UnresolvableKeyException) {
            return "the token's key is not among the " + size() + " keys read from the issuer";
        }
        if (e.hasExpired()) {
            return "the token has expired";
        }
        if (e.hasErrorCode(ErrorCodes.AUDIENCE_INVALID) || e.hasErrorCode(ErrorCodes.AUDIENCE_MISSING)) {
            return "the token's audience is not the expected one";
        }
        if (e.hasErrorCode(ErrorCodes.ISSUER_INVALID) || e.hasErrorCode(ErrorCodes.ISSUER_MISSING)) {
            return "the token's issuer is not the expected one";
        }
        return e.hasErrorCode(ErrorCodes.SIGNATURE_INVALID)
                ? "the token's signature is wrong"
                : "the token is malformed, unsigned or not valid yet, or lacks a required claim";
    }

    /** As {@link #refresh(long, Supplier)}, with the JVM's authorities. */
    public void refresh(long nowMs) {
        refresh(nowMs, Optional::empty);
    }

    /**
     * Reads the keys if that is due. A failure keeps the old keys. Blocks.
     *
     * @param tls asked for each read of an https: address, so that replaced stores count; empty for the JVM's authorities
     */
    public synchronized void refresh(long nowMs, Supplier<Optional<SSLSocketFactory>> tls) {
        if (Math.abs(nowMs - attemptedMs) < intervalMs()) {
            return;
        }
        attemptedMs = nowMs;
        keyMissed = false;
        try {
            keys = read(source, tls);
            backoffMs = 0;
            failing = false;
        } catch (IOException e) {
            String reason = reason(e);
            if (!failing || !reason.equals(trouble)) {
                log.warn("Cannot read {}; retrying, and keeping {} known keys: {}", name, keys.size(), e.toString());
            }
            trouble = reason;
            failing = true;
            backoffMs = backoff.applyAsLong(backoffMs);
        }
    }

    private static String reason(IOException failure) {
        if (failure instanceof SSLException) {
            return "TLS with the issuer fails; check the trust store, and see the log";
        }
        return failure instanceof SocketException
                        || failure instanceof SocketTimeoutException
                        || failure instanceof UnknownHostException
                ? "the issuer cannot be reached; see the log"
                : "the issuer's answer is not a usable key set; see the log";
    }

    private long intervalMs() {
        if (failing || source.isFile() || keys.isEmpty()) {
            return backoffMs;
        }
        return keyMissed ? Math.min(refreshMs, MIN_REFRESH_MS) : refreshMs;
    }

    /** Shared secrets in a published key set would let anybody sign, so they are left out. */
    private static List<JsonWebKey> read(TextSource source, Supplier<Optional<SSLSocketFactory>> tls)
            throws IOException {
        String document;
        try {
            document = source.read(tls);
        } catch (IllegalArgumentException unusable) {
            throw source.isFile()
                    ? new IOException(unusable.getMessage(), unusable)
                    : new SSLException(unusable.getMessage(), unusable);
        } catch (RuntimeException e) {
            throw new IOException("the document cannot be read", e);
        }
        try {
            List<JsonWebKey> found = new JsonWebKeySet(document)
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
