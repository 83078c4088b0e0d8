package io.ottla.web.peer;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * A secret shared only by the nodes of a cluster. A seal (HMAC-SHA-256, RFC 2104) proves that one of them wrote
 * something, and for which purpose. Thread-safe.
 */
public final class NodeKey {
    private static final String ALGORITHM = "HmacSHA256";
    private static final int MIN_BYTES = 32;

    private final SecretKeySpec key;

    /** Keys whose seals count too. */
    private final List<NodeKey> others;

    private NodeKey(byte[] secret, List<NodeKey> others) {
        if (secret.length < MIN_BYTES) {
            throw new IllegalArgumentException(
                    "a secret of " + secret.length + " bytes can be guessed; it needs " + MIN_BYTES);
        }
        this.key = new SecretKeySpec(secret, ALGORITHM);
        this.others = List.copyOf(others);
    }

    /** The key with this secret of 32 bytes or more. */
    public static NodeKey of(byte[] secret) {
        return new NodeKey(secret, List.of());
    }

    /** A key that nobody else has. */
    public static NodeKey random() {
        byte[] secret = new byte[MIN_BYTES];
        new SecureRandom().nextBytes(secret);
        return of(secret);
    }

    /** A key that seals as this one does, and also accepts the seals of these. */
    public NodeKey alsoAccepting(List<NodeKey> keys) {
        return new NodeKey(key.getEncoded(), keys);
    }

    /**
     * Seals these parts.
     *
     * @param purpose what they are, so that a seal is worth nothing elsewhere
     */
    public byte[] seal(String purpose, byte[]... parts) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            add(mac, purpose.getBytes(StandardCharsets.UTF_8));
            for (byte[] part : parts) {
                add(mac, part);
            }
            return mac.doFinal();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK has no " + ALGORITHM, e);
        }
    }

    /** Whether somebody who has this key has sealed these parts for this purpose. */
    public boolean hasSealed(byte[] seal, String purpose, byte[]... parts) {
        return MessageDigest.isEqual(seal, seal(purpose, parts))
                || others.stream().anyMatch(other -> other.hasSealed(seal, purpose, parts));
    }

    /** A name and its seal, as URL-safe text. The seal also covers the context, which the text does not contain. */
    public String signedName(String name, String context) {
        byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        Base64.Encoder text = Base64.getUrlEncoder().withoutPadding();
        return text.encodeToString(bytes) + "."
                + text.encodeToString(seal("name", bytes, context.getBytes(StandardCharsets.UTF_8)));
    }

    /** The name in a text of {@link #signedName}; empty unless this key signed it for this context. */
    public Optional<String> verifiedName(String signed, String context) {
        try {
            String name = new String(Base64.getUrlDecoder().decode(signed.split("\\.", 2)[0]), StandardCharsets.UTF_8);
            byte[] expected = signedName(name, context).getBytes(StandardCharsets.UTF_8);
            return MessageDigest.isEqual(expected, signed.getBytes(StandardCharsets.UTF_8))
                    ? Optional.of(name)
                    : others.stream()
                            .flatMap(other -> other.verifiedName(signed, context).stream())
                            .findFirst();
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }

    /** With its length before it, so that no two lists of parts are the same to the seal. */
    private static void add(Mac mac, byte[] part) {
        mac.update(ByteBuffer.allocate(Integer.BYTES).putInt(part.length).array());
        mac.update(part);
    }
}
