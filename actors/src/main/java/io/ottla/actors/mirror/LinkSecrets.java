package io.ottla.actors.mirror;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.GivenSettings;
import io.ottla.actors.metadata.Links;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.NodeSecret;
import io.ottla.actors.metadata.SecretReplacement;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.apache.kafka.common.config.ConfigException;

/**
 * Encrypts the secret settings of links, so that no event or message shows them. The key derives from the cluster's
 * secret, which is in the same journal: only a config provider protects a secret from a reader of the whole journal.
 */
public final class LinkSecrets {
    private static final Pattern SECRET =
            Pattern.compile("(?i)passw|passphrase|secret|jaas|credential|user\\.info|certificate|\\.(key|pem|token)$");
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;
    private static final SecureRandom RANDOM = new SecureRandom();

    private LinkSecrets() {}

    /** Whether the value of this setting must never be shown. */
    public static boolean isSecret(String name) {
        return SECRET.matcher(name).find();
    }

    /** The form in which a setting's value is stored. */
    public static String stored(MetadataImage image, String name, String value) {
        if (!isSecret(name)) {
            return value;
        }
        byte[] nonce = new byte[NONCE_BYTES];
        RANDOM.nextBytes(nonce);
        byte[] encrypted = crypt(
                        Cipher.ENCRYPT_MODE,
                        NodeSecret.of(image).orElseThrow(),
                        nonce,
                        value.getBytes(StandardCharsets.UTF_8))
                .orElseThrow();
        return Base64.getEncoder().encodeToString(nonce) + ":"
                + Base64.getEncoder().encodeToString(encrypted);
    }

    /**
     * A link's settings in clear, with references resolved by the node's config providers. It may read files.
     *
     * @throws io.ottla.actors.config.SettingsException if a reference cannot be resolved
     */
    public static Map<String, String> reveal(MetadataImage image, String link, BrokerSettings node) {
        return resolve(asGiven(image, link), node);
    }

    /** A link's settings in clear, with their references unresolved. */
    public static Map<String, String> asGiven(MetadataImage image, String link) {
        Map<String, String> clear = new HashMap<>();
        image.config(Links.resource(link))
                .forEach((name, value) -> clear.put(name, isSecret(name) ? decrypt(image, value) : value));
        return clear;
    }

    /** Resolves the references in the security settings, as {@link #reveal} does. */
    public static Map<String, String> resolve(Map<String, String> settings, BrokerSettings node) {
        Map<String, String> clear = new HashMap<>();
        settings.forEach((name, text) -> {
            boolean mayRefer = isSecret(name) || LinkSettings.isSecurity(name);
            clear.put(name, mayRefer ? GivenSettings.resolve(node.given(), name, text) : text);
        });
        LinkPolicy.fault(clear).or(() -> LinkTokens.urlFault(clear, node)).ifPresent(fault -> {
            throw new ConfigException(fault);
        });
        return LinkTokens.completed(clear);
    }

    /** The events that keep all links' secrets readable when these events replace the cluster's secret. */
    public static List<MetadataEvent> reencrypt(MetadataImage before, List<MetadataEvent> replacement) {
        if (replacement.isEmpty()) {
            return List.of();
        }
        MetadataImage after = MetadataReplay.replay(before, replacement);
        List<MetadataEvent> events = new ArrayList<>();
        for (String link : Links.names(before)) {
            before.config(Links.resource(link)).forEach((name, value) -> {
                if (isSecret(name)) {
                    events.add(new MetadataEvent.ConfigChanged(
                            Links.resource(link), name, Optional.of(stored(after, name, decrypt(before, value)))));
                }
            });
        }
        return events;
    }

    /**
     * A stored value under the current secret. The node that encrypted it may have had the one before.
     *
     * @return empty if the cluster no longer accepts that secret
     */
    public static Optional<String> underCurrentSecret(MetadataImage image, String name, String value) {
        if (!isSecret(name)
                || SecretReplacement.of(image).step() == 0
                || decrypt(NodeSecret.of(image).orElseThrow(), value).isPresent()) {
            return Optional.of(value);
        }
        return NodeSecret.inTransition(image)
                .flatMap(other -> decrypt(other, value))
                .map(clear -> stored(image, name, clear));
    }

    /** Whether two stored values mean the same. Each encryption gives another text, and a new text makes the link reconnect. */
    public static boolean areEqual(MetadataImage image, String name, Optional<String> one, Optional<String> other) {
        if (!isSecret(name) || one.isEmpty() || other.isEmpty()) {
            return one.equals(other);
        }
        byte[] secret = NodeSecret.of(image).orElseThrow();
        Optional<String> clear = decrypt(secret, one.get());
        return clear.isPresent() && clear.equals(decrypt(secret, other.get()));
    }

    private static String decrypt(MetadataImage image, String stored) {
        return decrypt(NodeSecret.of(image).orElseThrow(), stored)
                .orElseThrow(() ->
                        new IllegalStateException("a secret of a link is not encrypted with the cluster's secret"));
    }

    private static Optional<String> decrypt(byte[] secret, String stored) {
        String[] parts = stored.split(":", 2);
        Base64.Decoder base64 = Base64.getDecoder();
        return crypt(Cipher.DECRYPT_MODE, secret, base64.decode(parts[0]), base64.decode(parts[1]))
                .map(clear -> new String(clear, StandardCharsets.UTF_8));
    }

    /** Empty if the input was encrypted with another secret. */
    private static Optional<byte[]> crypt(int mode, byte[] secret, byte[] nonce, byte[] input) {
        try {
            MessageDigest key = MessageDigest.getInstance("SHA-256");
            key.update(Links.LINKS.getBytes(StandardCharsets.UTF_8));
            key.update(secret);
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(mode, new SecretKeySpec(key.digest(), "AES"), new GCMParameterSpec(TAG_BITS, nonce));
            return Optional.of(cipher.doFinal(input));
        } catch (AEADBadTagException otherSecret) {
            return Optional.empty();
        } catch (GeneralSecurityException failure) {
            throw new IllegalStateException("cannot encrypt or decrypt a secret of a link", failure);
        }
    }
}
