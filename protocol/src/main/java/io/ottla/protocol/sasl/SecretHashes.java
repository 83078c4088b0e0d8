package io.ottla.protocol.sasl;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Remembers secrets as hashes under a key that only this process has. When full, it forgets the least recently used. Thread-safe. */
public final class SecretHashes {
    private static final String ALGORITHM = "HmacSHA256";

    /** The hashes are not shown to anybody, so half of their bits are plenty. */
    private static final int HASH_CHARS = 24;

    private final int capacity;
    private final Map<String, Boolean> hashes = new LinkedHashMap<>(16, 0.75f, true);

    /** Made at the first login, because a node without one need not load the JDK's cryptography. */
    private static final class Key {
        private static final SecretKeySpec SECRET = random();
        private static final ThreadLocal<Mac> MAC = ThreadLocal.withInitial(Key::mac);

        private static SecretKeySpec random() {
            byte[] bytes = new byte[32];
            new SecureRandom().nextBytes(bytes);
            return new SecretKeySpec(bytes, ALGORITHM);
        }

        private static Mac mac() {
            try {
                Mac mac = Mac.getInstance(ALGORITHM);
                mac.init(SECRET);
                return mac;
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("every JVM has " + ALGORITHM, e);
            }
        }
    }

    /** An empty set for so many hashes, of about 120 bytes each. */
    public SecretHashes(int capacity) {
        this.capacity = capacity;
    }

    /** The hash of a secret. */
    public static String of(String secret) {
        return Base64.getEncoder()
                .encodeToString(Key.MAC.get().doFinal(secret.getBytes(StandardCharsets.UTF_8)))
                .substring(0, HASH_CHARS);
    }

    /** Whether this hash is remembered. */
    public synchronized boolean contains(String hash) {
        return hashes.get(hash) != null;
    }

    /** Remembers a hash. */
    public synchronized void add(String hash) {
        hashes.put(hash, true);
        if (hashes.size() > capacity) {
            hashes.remove(hashes.keySet().iterator().next());
        }
    }
}
