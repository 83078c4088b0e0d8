package io.ottla.tier;

import io.ottla.actors.config.TierSettings;
import io.ottla.actors.relay.RelayStore;
import io.ottla.tier.format.Keys;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.store.Content;
import io.ottla.tier.store.Priority;
import io.ottla.tier.store.StoreException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;

/** The folder {@code CLUSTER/relay} of the node's store. Its parts are encrypted like the backup's, with the object's name as the salt. */
record RelayFolder(Supplier<Optional<TierNode>> running, Keys keys) implements RelayStore {
    @Override
    public void put(String object, List<byte[]> parts) throws IOException {
        indexes().store().put(key(object), new Content() {
            @Override
            public long length() {
                return parts.stream().mapToLong(part -> part.length).sum();
            }

            @Override
            public InputStream open() {
                return new SequenceInputStream(Collections.enumeration(
                        parts.stream().map(ByteArrayInputStream::new).toList()));
            }
        });
    }

    @Override
    public byte[] get(String object, int position, int length) throws IOException {
        ByteBufferOutputStream read = new ByteBufferOutputStream(length);
        indexes().store().get(key(object), position, length, read);
        return read.buffer().array();
    }

    @Override
    public void delete(List<String> objects) throws IOException {
        indexes().store().deleteAll(objects.stream().map(this::key).toList());
    }

    @Override
    public void list(Consumer<String> visitor) throws IOException {
        indexes()
                .store()
                .list(keys.relay(), object -> visitor.accept(object.key().substring(key("").length())));
    }

    @Override
    public Optional<byte[]> seal(String object, int position, byte[] clear) {
        return running.get().flatMap(node -> node.keyring.current()).map(key -> key.seal(key(object), position, clear));
    }

    @Override
    public byte[] open(String object, int position, byte[] sealed) throws IOException {
        return indexes().keys().open(key(object), position, sealed);
    }

    private String key(String object) {
        return keys.relay() + "/" + object;
    }

    private Indexes indexes() throws IOException {
        return running.get()
                .orElseThrow(() -> new StoreException(
                        StoreException.Kind.REFUSED,
                        "this node has no store: set " + TierSettings.SYSTEM_ENABLE + "=true and " + TierSettings.URL))
                .binding
                .forReads(Priority.RELAY);
    }
}
