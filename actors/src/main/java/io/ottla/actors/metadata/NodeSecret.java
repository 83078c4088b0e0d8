package io.ottla.actors.metadata;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The shared secret that authenticates data between nodes on channels that others can write to. The first controller
 * generates it before any broker registers, so every node always has it without configuration.
 *
 * <p>It stands in the metadata as a setting of a topic that cannot exist. Nodes of the first version read, keep and pass on this form
 * as any setting. No Kafka client sees or changes it at a node of either version: both refuse a name that no topic can have, and settings
 * of a topic that does not exist. {@link SecretReplacement} replaces it while the cluster runs.
 */
public final class NodeSecret {
    /** No topic can have a slash in its name. */
    public static final ConfigResource PLACE = ConfigResource.topic("/nodes");

    static final String NAME = "secret";

    /** During a replacement: first the coming secret, then the former one. */
    static final String OTHER = "other.secret";

    /** The key of the leases that were given out before the last replacement. */
    static final String FORMER_LEASES = "former.lease.key";

    private static final String ONLY_OVER_TLS = "only.over.tls";
    private static final int BYTES = 32;

    private NodeSecret() {}

    /** The secret; empty as long as every controller of the cluster was of the first version. */
    public static Optional<byte[]> of(MetadataImage image) {
        return Optional.ofNullable(image.config(PLACE).get(NAME)).map(Base64.getDecoder()::decode);
    }

    /** The coming or the former secret during a replacement. Nodes accept it, and sign nothing with it. */
    public static Optional<byte[]> inTransition(MetadataImage image) {
        return Optional.ofNullable(image.config(PLACE).get(OTHER)).map(Base64.getDecoder()::decode);
    }

    /**
     * The keys of the receipts of stored leases, the one that signs first. No node can sign again what workers hold, so a key
     * outlasts one replacement. It tells nothing of its secret, and a receipt is worthless without its lease's random number.
     */
    public static List<byte[]> leaseKeys(MetadataImage image) {
        return Stream.concat(
                        accepted(image).stream().map(NodeSecret::leaseKey),
                        Stream.ofNullable(image.config(PLACE).get(FORMER_LEASES))
                                .map(Base64.getDecoder()::decode))
                .toList();
    }

    private static byte[] leaseKey(byte[] secret) {
        try {
            MessageDigest hash = MessageDigest.getInstance("SHA-256");
            hash.update("leases".getBytes(StandardCharsets.UTF_8));
            return hash.digest(secret);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JDK has no SHA-256", e);
        }
    }

    /** The secrets whose signatures count, the current one first. */
    public static List<byte[]> accepted(MetadataImage image) {
        return Stream.concat(of(image).stream(), inTransition(image).stream()).toList();
    }

    /** A new secret as it is stored. The generator must be a secure one. */
    public static String draw(RandomGenerator random) {
        byte[] secret = new byte[BYTES];
        random.nextBytes(secret);
        return Base64.getEncoder().encodeToString(secret);
    }

    /**
     * The events that a new controller writes. It creates a missing secret. Once nodes use TLS, it replaces a secret that
     * has crossed the network in clear. Switching to TLS needs a full stop, so no ticket is in use then.
     *
     * @param random a secure generator
     */
    public static List<MetadataEvent> atElection(MetadataImage image, boolean tls, RandomGenerator random) {
        boolean onlyOverTls = image.config(PLACE).containsKey(ONLY_OVER_TLS);
        List<MetadataEvent> events = new ArrayList<>();
        if (of(image).isEmpty() || (tls && !onlyOverTls)) {
            events.add(new MetadataEvent.ConfigChanged(PLACE, NAME, Optional.of(draw(random))));
            events.addAll(SecretReplacement.of(image).end());
        }
        if (tls != onlyOverTls) {
            events.add(new MetadataEvent.ConfigChanged(
                    PLACE, ONLY_OVER_TLS, tls ? Optional.of("true") : Optional.empty()));
        }
        return events;
    }
}
