package io.ottla.tier.simulation;

import io.ottla.tier.store.Content;
import io.ottla.tier.store.ObjectStore;
import io.ottla.tier.store.StoreException;
import io.ottla.tier.store.StoredObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Objects in memory, without faults. The checks look here. */
final class Bucket implements ObjectStore {
    final NavigableMap<String, byte[]> objects;

    Bucket() {
        this(new TreeMap<>());
    }

    Bucket(NavigableMap<String, byte[]> objects) {
        this.objects = objects;
    }

    @Override
    public void put(String key, Content content) throws IOException {
        objects.put(key, bytesOf(content));
    }

    static byte[] bytesOf(Content content) throws IOException {
        try (InputStream bytes = content.open()) {
            return bytes.readNBytes((int) content.length());
        }
    }

    @Override
    public void get(String key, OutputStream target) throws IOException {
        target.write(bytes(key));
    }

    @Override
    public void get(String key, long position, long length, OutputStream target) throws IOException {
        target.write(bytes(key), (int) position, (int) length);
    }

    byte[] bytes(String key) throws StoreException {
        byte[] bytes = objects.get(key);
        if (bytes == null) {
            throw new StoreException(StoreException.Kind.MISSING, key + " is missing");
        }
        return bytes;
    }

    List<String> keys(String folder) {
        return List.copyOf(
                folder.isEmpty()
                        ? objects.keySet()
                        : objects.subMap(folder + "/", folder + "0").keySet());
    }

    @Override
    public void list(String folder, Consumer<StoredObject> visitor) {
        keys(folder).forEach(key -> visitor.accept(new StoredObject(key, objects.get(key).length)));
    }

    @Override
    public List<String> folders(String folder) {
        return keys(folder).stream()
                .map(key -> key.substring(folder.isEmpty() ? 0 : folder.length() + 1))
                .filter(rest -> rest.contains("/"))
                .map(rest -> rest.substring(0, rest.indexOf('/')))
                .distinct()
                .toList();
    }

    @Override
    public void delete(String key) {
        objects.remove(key);
    }

    @Override
    public void close() {}
}
