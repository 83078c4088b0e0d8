package io.ottla.protocol.outbound;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.actors.access.Caller;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.NodeSecret;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Optional;
import java.util.UUID;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * The passwords of the internal listener. A ticket names a principal and the node that issued it, and carries an HMAC
 * under the {@link NodeSecret}. It expires when its issuer restarts or is unregistered, so it depends on no clock.
 */
public final class Tickets {
    /** The SASL user name that goes with every ticket. */
    public static final String USER = "ticket";

    private static final String ALGORITHM = "HmacSHA256";
    private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

    private Tickets() {}

    /** The principal of a node. */
    public static KafkaPrincipal node(int nodeId) {
        return new KafkaPrincipal(Caller.NODE_TYPE, Integer.toString(nodeId));
    }

    /** A ticket; empty until the metadata holds the issuer's registration and the secret. */
    public static Optional<String> issue(MetadataImage image, int issuer, KafkaPrincipal principal) {
        BrokerImage broker = image.brokers().get(issuer);
        if (broker == null) {
            return Optional.empty();
        }
        String claims = String.join(
                ".",
                Integer.toString(issuer),
                Long.toString(broker.epoch()),
                broker.incarnation().toString(),
                BASE64.encodeToString(principal.getPrincipalType().getBytes(UTF_8)),
                BASE64.encodeToString(principal.getName().getBytes(UTF_8)),
                Boolean.toString(principal.tokenAuthenticated()));
        return NodeSecret.of(image).map(secret -> sign(secret, claims));
    }

    /** The principal of a ticket; empty if it is forged or expired. */
    public static Optional<KafkaPrincipal> verify(MetadataImage image, String ticket) {
        String claims = ticket.substring(0, Math.max(0, ticket.lastIndexOf('.')));
        return NodeSecret.of(image)
                .filter(secret -> MessageDigest.isEqual(sign(secret, claims).getBytes(UTF_8), ticket.getBytes(UTF_8)))
                .map(secret -> claims.split("\\.", -1))
                .filter(fields -> isCurrent(
                        image, Integer.parseInt(fields[0]), Long.parseLong(fields[1]), UUID.fromString(fields[2])))
                .map(fields ->
                        new KafkaPrincipal(decode(fields[3]), decode(fields[4]), Boolean.parseBoolean(fields[5])));
    }

    /** A registration that has not reached this node yet counts as current: clients do not retry a refused login. */
    private static boolean isCurrent(MetadataImage image, int issuer, long epoch, UUID incarnation) {
        BrokerImage known = image.brokers().get(issuer);
        return epoch > image.sequenceNr()
                || (known != null && known.incarnation().equals(incarnation));
    }

    private static String decode(String field) {
        return new String(Base64.getUrlDecoder().decode(field), UTF_8);
    }

    private static String sign(byte[] secret, String claims) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(secret, ALGORITHM));
            return claims + "." + BASE64.encodeToString(mac.doFinal(("ottla-ticket." + claims).getBytes(UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK has no " + ALGORITHM, e);
        }
    }
}
