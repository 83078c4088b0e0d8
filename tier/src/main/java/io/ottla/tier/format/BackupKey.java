package io.ottla.tier.format;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The operator's key. Each entry and each saved state has a random salt, and so an AES-GCM key of its own. Within one salt, a number
 * must never be used for two contents. Any thread.
 */
public final class BackupKey {
    /** What encryption adds to each content. */
    public static final int TAG_BYTES = 16;

    private static final int NONCE_BYTES = 12;
    private static final int SALT_BYTES = 16;
    private static final int ID_BYTES = 6;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final SecretKeySpec secret;

    /** The key that this text in the settings gives. */
    public BackupKey(String text) {
        secret = new SecretKeySpec(text.getBytes(StandardCharsets.UTF_8), "HmacSHA256");
    }

    /** An id that distinguishes this key from others, and reveals nothing about the key. */
    public String id() {
        return HexFormat.of().formatHex(derived("id"), 0, ID_BYTES);
    }

    /** A secret for seals that a restored cluster can verify. It reveals nothing about the key. */
    public byte[] ofSeals() {
        return derived("seals");
    }

    /** A new salt. */
    public static String drawSalt() {
        byte[] salt = new byte[SALT_BYTES];
        RANDOM.nextBytes(salt);
        return HexFormat.of().formatHex(salt);
    }

    /** The encrypted bytes. */
    public byte[] seal(String salt, long number, byte[] clear) {
        try {
            return cipher(Cipher.ENCRYPT_MODE, salt, number).doFinal(clear);
        } catch (GeneralSecurityException none) {
            throw new IllegalStateException("this JVM cannot encrypt with AES-GCM", none);
        }
    }

    /** The decrypted bytes. Empty if they were changed, or were encrypted with another key. */
    Optional<byte[]> open(String salt, long number, byte[] sealed) {
        try {
            return Optional.of(cipher(Cipher.DECRYPT_MODE, salt, number).doFinal(sealed));
        } catch (AEADBadTagException other) {
            return Optional.empty();
        } catch (GeneralSecurityException none) {
            throw new IllegalStateException("this JVM cannot decrypt with AES-GCM", none);
        }
    }

    private Cipher cipher(int mode, String salt, long number) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        byte[] nonce = ByteBuffer.allocate(NONCE_BYTES).putLong(number).array();
        cipher.init(
                mode,
                new SecretKeySpec(derived("salt " + salt), "AES"),
                new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce));
        return cipher;
    }

    private byte[] derived(String purpose) {
        try {
            Mac mac = Mac.getInstance(secret.getAlgorithm());
            mac.init(secret);
            return mac.doFinal(purpose.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException none) {
            throw new IllegalStateException("this JVM has no HMAC-SHA256", none);
        }
    }
}
