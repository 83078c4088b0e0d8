package io.ottla.protocol.sasl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.metadata.security.ScramKeys;
import io.ottla.actors.metadata.security.SecurityEvent;
import io.ottla.actors.metadata.security.SecurityImage;
import io.ottla.actors.metadata.security.SecurityReplay;
import io.ottla.fuzz.FuzzTarget;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.Signature;
import java.util.Base64;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.jwk.RsaJwkGenerator;
import org.jose4j.lang.JoseException;

/**
 * The messages of one login, separated by line breaks. The first byte chooses the mechanism. A tilde stands for SCRAM's
 * nonce. The fourth choice makes a signed token of a header and claims, so that the fuzzer gets past the signature.
 *
 * <p>Findings: an exception other than {@link LoginFailure}; a reason that is not one line; a login as anybody but Alice,
 * without her password, or by SCRAM, whose proof no input can know.
 */
public final class SaslTarget implements FuzzTarget {
    private static final String PASSWORD = "green tea";
    private static final String CLAIMS =
            "{\"sub\":\"alice\",\"iss\":\"tests\",\"aud\":[\"kafka\"],\"scope\":\"read\",\"iat\":1,\"exp\":9999999999}";
    private static final String HEADER = "{\"alg\":\"RS256\",\"kid\":\"one\"}";

    private enum Kind {
        PLAIN,
        SCRAM,
        BEARER,
        SIGNED,
        KERBEROS
    }

    private final Map<Kind, Mechanism> mechanisms = new EnumMap<>(Kind.class);

    private final PublicJsonWebKey issuer;

    /** A listener with the user Alice. Its issuer's key is always the same, so that an input can be repeated. */
    public SaslTarget() throws IOException, GeneralSecurityException, JoseException {
        SecureRandom fixed = SecureRandom.getInstance("SHA1PRNG");
        fixed.setSeed(1);
        issuer = RsaJwkGenerator.generateJwk(2048, null, fixed);
        issuer.setKeyId("one");
        Path keys = Files.createTempFile("ottla-fuzz", ".json");
        keys.toFile().deleteOnExit();
        Files.writeString(keys, new JsonWebKeySet(issuer).toJson());
        BrokerSettings settings = BrokerSettings.of(Map.of(
                "sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,OAUTHBEARER",
                "sasl.jaas.config", PlainLoginModule.class.getName() + " required user_alice=\"" + PASSWORD + "\";",
                "sasl.oauthbearer.jwks.endpoint.url", keys.toUri().toString(),
                "sasl.oauthbearer.expected.issuer", "tests",
                "sasl.oauthbearer.expected.audience", "kafka",
                "ottla.sasl.oauthbearer.required.scopes", "read"));
        ScramMechanism scram = ScramMechanism.SCRAM_SHA_256;
        SecurityImage image = SecurityReplay.replay(
                SecurityImage.EMPTY,
                new SecurityEvent.CredentialChanged(
                        "alice", scram, Optional.of(ScramKeys.ofPassword(scram, PASSWORD))));
        var enabled = SaslOptions.load("FUZZ", settings, new Credentials(() -> image, settings), Optional.empty())
                .enabled();
        mechanisms.put(Kind.PLAIN, enabled.get("PLAIN").mechanism());
        mechanisms.put(Kind.SCRAM, enabled.get("SCRAM-SHA-256").mechanism());
        mechanisms.put(Kind.BEARER, enabled.get("OAUTHBEARER").mechanism());
        mechanisms.put(Kind.SIGNED, enabled.get("OAUTHBEARER").mechanism());
    }

    @Override
    public List<byte[]> seeds() throws GeneralSecurityException {
        String proof = "\nc=biws,r=~,p=" + Base64.getEncoder().encodeToString(new byte[32]);
        return List.of(
                seed(Kind.PLAIN, "\0alice\0" + PASSWORD),
                seed(Kind.PLAIN, "alice\0alice\0" + PASSWORD),
                seed(Kind.SCRAM, "n,,n=alice,r=abc" + proof),
                seed(Kind.SCRAM, "n,a=a=2Cb,n=a=2Cb,r=abc,tokenauth=true" + proof),
                seed(Kind.BEARER, "n,a=alice,\1auth=Bearer " + token(HEADER, CLAIMS) + "\1trace=1\1\1"),
                seed(Kind.SIGNED, HEADER + "\n" + CLAIMS),
                FuzzTarget.input(
                        Kind.KERBEROS.ordinal(),
                        HexFormat.of()
                                .parseHex("602006000100" + "6e1a3018a000a100a200a300"
                                        + "a40e300ca000a100a2060404c1c2c3c4")));
    }

    private static byte[] seed(Kind kind, String messages) {
        return FuzzTarget.input(kind.ordinal(), messages.getBytes(ISO_8859_1));
    }

    /** A SCRAM exchange counts as accepted if it gets as far as the check of the proof. */
    @Override
    public boolean accepts(byte[] input) throws GeneralSecurityException {
        Kind kind = Kind.values()[FuzzTarget.choice(input) % Kind.values().length];
        String text = new String(FuzzTarget.content(input), ISO_8859_1);
        String[] messages = text.split("\n", 3);
        if (kind == Kind.KERBEROS) {
            return hasAuthenticator(FuzzTarget.content(input));
        }
        if (kind == Kind.SIGNED) {
            messages = new String[] {"n,,\1auth=Bearer " + token(messages[0], messages[messages.length - 1]) + "\1\1"};
        }
        try {
            Optional<Login> login =
                    converse(mechanisms.get(kind).start(InetAddress.getLoopbackAddress(), Optional.empty()), messages);
            login.ifPresent(granted -> check(kind, text, granted));
            return login.isPresent();
        } catch (LoginFailure refused) {
            assertThat(refused.getMessage()).doesNotContain("\n", "\r");
            return kind == Kind.SCRAM && refused.getMessage().matches("(wrong password|unknown).*");
        }
    }

    /** The JDK reads the rest of a Kerberos token. */
    private static boolean hasAuthenticator(byte[] token) {
        try {
            return Authenticators.ciphertext(token).remaining() < token.length;
        } catch (LoginFailure malformed) {
            return false;
        }
    }

    private static Optional<Login> converse(Conversation conversation, String[] messages) throws LoginFailure {
        String nonce = "";
        for (int index = 0; index < messages.length && conversation.login().isEmpty(); index++) {
            byte[] answer =
                    conversation.respond(messages[index].replace("~", nonce).getBytes(ISO_8859_1));
            nonce = new String(answer, ISO_8859_1).replaceFirst("^r=([^,]*).*", "$1");
        }
        return conversation.login();
    }

    private static void check(Kind kind, String text, Login login) {
        assertThat(kind).isNotEqualTo(Kind.SCRAM);
        assertThat(login.sessionLifetimeMs(0, System.currentTimeMillis())).isNotNegative();
        if (kind != Kind.SIGNED) {
            assertThat(login.principal().getName()).isEqualTo("alice");
        }
        if (kind == Kind.PLAIN) {
            assertThat(text.replace("~", "")).contains(PASSWORD);
        }
    }

    private String token(String header, String claims) throws GeneralSecurityException {
        String signed = base64(header.getBytes(ISO_8859_1)) + "." + base64(claims.getBytes(ISO_8859_1));
        Signature signature = Signature.getInstance("SHA256withRSA");
        signature.initSign(issuer.getPrivateKey());
        signature.update(signed.getBytes(ISO_8859_1));
        return signed + "." + base64(signature.sign());
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
