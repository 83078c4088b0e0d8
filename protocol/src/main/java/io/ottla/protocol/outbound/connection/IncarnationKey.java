package io.ottla.protocol.outbound.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import akka.actor.setup.Setup;
import akka.actor.typed.ActorSystem;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The key pair with which one run of a node signs its tickets. It exists only in that process. The id of the incarnation is a
 * hash of the public key, so the metadata suffices to check a signature and holds nothing that could make one. Thread-safe.
 */
public final class IncarnationKey extends Setup {
    private static final String ALGORITHM = "Ed25519";
    private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

    /** RFC 9562 leaves version 8 to applications. Incarnations without a key are random UUIDs, of version 4. */
    private static final int UUID_VERSION = 8;

    private static final long VERSION_BITS = 0xF000L;
    private static final int VERSION_SHIFT = 12;
    private static final int REMEMBERED_PROOFS = 1_024;

    private final KeyPair pair;
    private final UUID incarnation;

    /** A signature takes about a millisecond, and Connect asks for its owners' tickets several times a second. */
    private final Map<String, String> proofs = new LinkedHashMap<>(16, 0.75f, true);

    /** Generates a key pair. */
    public IncarnationKey() {
        try {
            pair = KeyPairGenerator.getInstance(ALGORITHM).generateKeyPair();
            incarnation = incarnationOf(pair.getPublic().getEncoded());
        } catch (GeneralSecurityException e) {
            throw unsupported(e);
        }
    }

    /** The key that an actor system was started with. A node without any security setting has none. */
    public static Optional<IncarnationKey> of(ActorSystem<?> system) {
        return system.classicSystem().settings().setup().get(IncarnationKey.class);
    }

    /** Whether the node that registered this incarnation has a key. */
    public static boolean belongsTo(UUID incarnation) {
        return incarnation.version() == UUID_VERSION;
    }

    /** The id under which the node must register. */
    public UUID incarnation() {
        return incarnation;
    }

    /** The public key and the signature of a text, in base64url and joined by a dot. */
    synchronized String prove(String text) {
        String proof = proofs.computeIfAbsent(
                text, _ -> BASE64.encodeToString(pair.getPublic().getEncoded()) + "." + sign(text));
        if (proofs.size() > REMEMBERED_PROOFS) {
            proofs.remove(proofs.keySet().iterator().next());
        }
        return proof;
    }

    /** Whether the two parts of a proof show that this incarnation has signed the text. */
    static boolean hasSigned(UUID incarnation, String text, String publicKey, String signature) {
        try {
            byte[] encoded = Base64.getUrlDecoder().decode(publicKey);
            if (!incarnationOf(encoded).equals(incarnation)) {
                return false;
            }
            Signature check = Signature.getInstance(ALGORITHM);
            check.initVerify(KeyFactory.getInstance(ALGORITHM).generatePublic(new X509EncodedKeySpec(encoded)));
            check.update(text.getBytes(UTF_8));
            return check.verify(Base64.getUrlDecoder().decode(signature));
        } catch (GeneralSecurityException | IllegalArgumentException malformed) {
            return false;
        }
    }

    private String sign(String text) {
        try {
            Signature signature = Signature.getInstance(ALGORITHM);
            signature.initSign(pair.getPrivate());
            signature.update(text.getBytes(UTF_8));
            return BASE64.encodeToString(signature.sign());
        } catch (GeneralSecurityException e) {
            throw unsupported(e);
        }
    }

    private static UUID incarnationOf(byte[] publicKey) throws GeneralSecurityException {
        ByteBuffer hash = ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(publicKey));
        return new UUID((hash.getLong() & ~VERSION_BITS) | ((long) UUID_VERSION << VERSION_SHIFT), hash.getLong());
    }

    private static IllegalStateException unsupported(GeneralSecurityException cause) {
        return new IllegalStateException("this JDK has no " + ALGORITHM, cause);
    }
}
