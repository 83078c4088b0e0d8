package io.ottla.protocol.outbound.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.actors.access.Caller;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.NodeSecret;
import io.ottla.keys.Identity;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * The passwords of the internal listener. A ticket names a principal and the node that issued it. It expires when its issuer
 * restarts or is unregistered, so it depends on no clock.
 *
 * <pre>
 * issuer.epoch.incarnation.type.name.byToken[.groups][.publicKey.signature].hmac
 * </pre>
 *
 * If the issuer has an {@link IncarnationKey}, only its signature counts. The HMAC under the {@link NodeSecret} counts for
 * issuers without one.
 */
public final class Tickets {
    /** The SASL user name that goes with every ticket. */
    public static final String USER = "ticket";

    private static final String ALGORITHM = "HmacSHA256";
    private static final String PURPOSE = "ottla-ticket.";
    private static final String VOUCHER = "ottla-voucher.";
    private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();
    private static final int CLAIMS = 6;
    private static final int MAX_FIELDS = CLAIMS + 4;

    private Tickets() {}

    /** What a ticket is worth at one node. */
    public sealed interface Verdict {
        /** The ticket is genuine and current. */
        record Valid(KafkaPrincipal principal, Optional<Set<String>> groups) implements Verdict {}

        /** The ticket is forged, or has expired. */
        record Invalid() implements Verdict {}

        /** The issuer's registration has not reached this node, which cannot decide yet. */
        record TooEarly() implements Verdict {}
    }

    /** The principal of a node. */
    public static KafkaPrincipal node(int nodeId) {
        return new KafkaPrincipal(Caller.NODE_TYPE, Integer.toString(nodeId));
    }

    /** A ticket; empty until the metadata holds the issuer's registration and the secret. */
    public static Optional<String> issue(
            MetadataImage image, int issuer, Optional<IncarnationKey> key, KafkaPrincipal principal) {
        return issue(image, issuer, key, principal, Identity.NO_GROUPS);
    }

    /**
     * A ticket for a principal with the groups of an {@link Identity}. Empty until the metadata holds the issuer's registration and the
     * secret.
     */
    public static Optional<String> issue(
            MetadataImage image,
            int issuer,
            Optional<IncarnationKey> key,
            KafkaPrincipal principal,
            Optional<Set<String>> groups) {
        return issue(PURPOSE, image, issuer, key, principal, groups);
    }

    /**
     * A voucher: this node's word that one of its clients works for a user. It has the form of a ticket, but logs nobody in.
     * It only names the author of changes in the audit log.
     */
    public static Optional<String> vouch(
            MetadataImage image, int issuer, Optional<IncarnationKey> key, KafkaPrincipal user) {
        return issue(VOUCHER, image, issuer, key, user, Identity.NO_GROUPS);
    }

    /** The user that a voucher names, if it is genuine. It may be any text. */
    public static Optional<KafkaPrincipal> vouchedFor(MetadataImage image, String voucher) {
        return verify(VOUCHER, image, voucher) instanceof Verdict.Valid valid
                ? Optional.of(valid.principal())
                : Optional.empty();
    }

    private static Optional<String> issue(
            String purpose,
            MetadataImage image,
            int issuer,
            Optional<IncarnationKey> key,
            KafkaPrincipal principal,
            Optional<Set<String>> groups) {
        BrokerImage broker = image.node(issuer).orElse(null);
        if (broker == null
                || key.filter(own -> !own.incarnation().equals(broker.incarnation()))
                        .isPresent()) {
            return Optional.empty();
        }
        String claims = String.join(
                        ".",
                        Integer.toString(issuer),
                        Long.toString(broker.epoch()),
                        broker.incarnation().toString(),
                        BASE64.encodeToString(principal.getPrincipalType().getBytes(UTF_8)),
                        BASE64.encodeToString(principal.getName().getBytes(UTF_8)),
                        Boolean.toString(principal.tokenAuthenticated()))
                + (groups.equals(Identity.NO_GROUPS)
                        ? ""
                        : "."
                                + BASE64.encodeToString(
                                        Identity.groupsText(groups).getBytes(UTF_8)));
        String signed =
                key.map(own -> claims + "." + own.prove(purpose + claims)).orElse(claims);
        return NodeSecret.of(image).map(secret -> withHmac(purpose, secret, signed));
    }

    /** Checks a ticket, which may be any text. */
    public static Verdict verify(MetadataImage image, String ticket) {
        return verify(PURPOSE, image, ticket);
    }

    private static Verdict verify(String purpose, MetadataImage image, String ticket) {
        List<String> fields = List.of(ticket.split("\\.", MAX_FIELDS + 1));
        if (fields.size() <= CLAIMS || fields.size() > MAX_FIELDS) {
            return new Verdict.Invalid();
        }
        try {
            BrokerImage issuer = image.node(Integer.parseInt(fields.get(0))).orElse(null);
            UUID incarnation = UUID.fromString(fields.get(2));
            if (issuer == null || !issuer.incarnation().equals(incarnation)) {
                return Long.parseLong(fields.get(1)) > image.sequenceNr()
                        ? new Verdict.TooEarly()
                        : new Verdict.Invalid();
            }
            boolean genuine = IncarnationKey.belongsTo(incarnation)
                    ? isSigned(purpose, incarnation, fields)
                    : hasHmac(purpose, image, ticket);
            return genuine ? new Verdict.Valid(principal(fields), groups(fields)) : new Verdict.Invalid();
        } catch (IllegalArgumentException malformed) {
            return new Verdict.Invalid();
        }
    }

    private static boolean isSigned(String purpose, UUID incarnation, List<String> fields) {
        int count = claimCount(fields);
        String claims = String.join(".", fields.subList(0, count));
        return fields.size() == count + 3
                && IncarnationKey.hasSigned(incarnation, purpose + claims, fields.get(count), fields.get(count + 1));
    }

    /** One or three fields follow the claims, so the groups make the number of fields even. */
    private static int claimCount(List<String> fields) {
        return fields.size() % 2 == 0 ? CLAIMS + 1 : CLAIMS;
    }

    private static Optional<Set<String>> groups(List<String> fields) {
        return claimCount(fields) > CLAIMS ? Identity.parseGroups(decode(fields.get(CLAIMS))) : Identity.NO_GROUPS;
    }

    private static boolean hasHmac(String purpose, MetadataImage image, String ticket) {
        String content = ticket.substring(0, ticket.lastIndexOf('.'));
        return NodeSecret.accepted(image).stream()
                .anyMatch(secret -> MessageDigest.isEqual(
                        withHmac(purpose, secret, content).getBytes(UTF_8), ticket.getBytes(UTF_8)));
    }

    private static KafkaPrincipal principal(List<String> fields) {
        return new KafkaPrincipal(decode(fields.get(3)), decode(fields.get(4)), Boolean.parseBoolean(fields.get(5)));
    }

    private static String decode(String field) {
        return new String(Base64.getUrlDecoder().decode(field), UTF_8);
    }

    private static String withHmac(String purpose, byte[] secret, String content) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(secret, ALGORITHM));
            return content + "." + BASE64.encodeToString(mac.doFinal((purpose + content).getBytes(UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK has no " + ALGORITHM, e);
        }
    }
}
