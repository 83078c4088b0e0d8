package io.ottla.actors.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.actors.config.catalogue.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Encrypts a broker's dynamic secrets before they go to the metadata journal. Only that broker needs them, so the key
 * stays in its log folders. The key is created with the first secret and read once. Thread-safe.
 */
final class SettingsCipher {
    private static final String KEY_FILE = "settings.key";
    private static final String PREFIX = "ottla-aes-gcm:";
    private static final int KEY_BYTES = 32;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    /** What replaces a lost secret that grants access. The settings file's value could bring revoked credentials back. */
    private static final Map<String, String> ADMIT_NOBODY = Map.of(
            "sasl.jaas.config",
            "org.apache.kafka.common.security.plain.PlainLoginModule required;",
            "ssl.truststore.certificates",
            "none");

    private final List<String> folders;
    private final Set<String> reported = new HashSet<>();
    private @Nullable SecretKey key;

    SettingsCipher(List<String> folders) {
        this.folders = folders;
    }

    /** The value as it is stored: encrypted if the setting is a secret. */
    synchronized String encrypt(String name, String value) throws IOException {
        if (!isSecret(name)) {
            return value;
        }
        if (key == null && keyFile().isEmpty()) {
            createKey();
        }
        byte[] nonce = random(NONCE_BYTES);
        try {
            byte[] encrypted = cipher(Cipher.ENCRYPT_MODE, name, nonce).doFinal(value.getBytes(UTF_8));
            return PREFIX
                    + HexFormat.of().formatHex(nonce)
                    + Base64.getEncoder().encodeToString(encrypted);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException(KEY_FILE + " is damaged; restore or delete it", e);
        }
    }

    /** The stored values, decrypted. A secret whose key is lost is left out or admits nobody, with a warning. */
    synchronized Map<String, String> decrypt(Map<String, String> stored) {
        Map<String, String> clear = new HashMap<>();
        reported.retainAll(stored.keySet());
        stored.forEach((name, value) -> {
            try {
                clear.put(name, value.startsWith(PREFIX) && isSecret(name) ? decryptValue(name, value) : value);
            } catch (GeneralSecurityException | IOException | RuntimeException e) {
                ListenerPrefix.setting(name)
                        .map(setting -> ADMIT_NOBODY.get(setting.name()))
                        .ifPresent(substitute -> clear.put(name, substitute));
                if (reported.add(name)) {
                    // No static logger: settings are read before logging is configured.
                    LoggerFactory.getLogger(SettingsCipher.class)
                            .warn(
                                    "The dynamic setting {} is lost because {} is missing or changed; set it again",
                                    name,
                                    KEY_FILE);
                }
            }
        });
        return clear;
    }

    private String decryptValue(String name, String value) throws GeneralSecurityException, IOException {
        int nonceEnd = PREFIX.length() + 2 * NONCE_BYTES;
        byte[] nonce = HexFormat.of().parseHex(value.substring(PREFIX.length(), nonceEnd));
        byte[] encrypted = Base64.getDecoder().decode(value.substring(nonceEnd));
        return new String(cipher(Cipher.DECRYPT_MODE, name, nonce).doFinal(encrypted), UTF_8);
    }

    private Cipher cipher(int mode, String name, byte[] nonce) throws GeneralSecurityException, IOException {
        if (key == null) {
            Path file = keyFile().orElseThrow(() -> new IOException(KEY_FILE + " is missing"));
            key = new SecretKeySpec(Files.readAllBytes(file), 0, KEY_BYTES, "AES");
        }
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce));
        cipher.updateAAD(name.getBytes(UTF_8));
        return cipher;
    }

    private Optional<Path> keyFile() {
        return folders.stream()
                .map(folder -> Path.of(folder, KEY_FILE))
                .filter(Files::isRegularFile)
                .findFirst();
    }

    /** Every folder gets a copy, so that the key survives the loss of a disk. */
    private void createKey() throws IOException {
        byte[] bytes = random(KEY_BYTES);
        for (String folder : folders) {
            if (Files.isWritable(Path.of(folder))) {
                // A temporary file is readable by its owner alone.
                Path draft = Files.createTempFile(Path.of(folder), KEY_FILE, ".tmp");
                Files.write(draft, bytes, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
                Utils.atomicMoveWithFallback(draft, Path.of(folder, KEY_FILE));
            }
        }
    }

    private static boolean isSecret(String name) {
        return ListenerPrefix.setting(name).filter(Setting::sensitive).isPresent();
    }

    private static byte[] random(int length) {
        byte[] bytes = new byte[length];
        new SecureRandom().nextBytes(bytes);
        return bytes;
    }
}
