package io.ottla.tier.format;

import io.ottla.tier.store.StoreException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The keys that a node can decrypt with. Any thread.
 *
 * @param current the key that encrypts new data
 * @param lost the ids of the keys that the operator has given up
 */
public record Keyring(Optional<BackupKey> current, List<BackupKey> former, Set<String> lost) {
    /** A keyring without keys, which reads only unencrypted data. */
    public static final Keyring NONE = new Keyring(Optional.empty(), List.of(), Set.of());

    private List<BackupKey> all() {
        return Stream.concat(current.stream(), former.stream()).toList();
    }

    /** The key with this id. */
    public Optional<BackupKey> find(String keyId) {
        return all().stream().filter(key -> key.id().equals(keyId)).findAny();
    }

    /** Whether it has the key with this id. */
    public boolean has(String keyId) {
        return find(keyId).isPresent();
    }

    /** The decrypted bytes. Fails with DAMAGED if no key fits. */
    public byte[] open(String salt, long number, byte[] sealed) throws StoreException {
        for (BackupKey key : all()) {
            Optional<byte[]> clear = key.open(salt, number, sealed);
            if (clear.isPresent()) {
                return clear.get();
            }
        }
        throw new StoreException(
                StoreException.Kind.DAMAGED,
                "it is encrypted, and this node has its key neither in ottla.backup.key nor in ottla.backup.former.keys");
    }
}
