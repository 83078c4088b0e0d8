package io.ottla.actors.journal;

import akka.actor.typed.ActorRef;
import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.ottla.actors.remote.Cbor;
import io.ottla.actors.remote.Parts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Splits messages into {@link Parcel}s and reassembles them. Newer messages evict an incomplete one, and its sender
 * retries.
 *
 * @param <M> what arrives here
 */
final class Parcels<M> {
    private static final Logger log = LoggerFactory.getLogger(Parcels.class);

    private static final int MAX_INCOMPLETE = 16;
    private static final int MAX_PARTS = 4_096;
    private static final ObjectMapper MAPPER = Cbor.mapper();

    /** A message of one piece needs no id of its own. */
    private static final UUID WHOLE = new UUID(0, 0);

    /** The cluster of a node that was not told of one. */
    static final String NO_CLUSTER = "";

    private final Class<M> type;
    private final Map<UUID, byte[] @Nullable []> incomplete = new LinkedHashMap<>();

    Parcels(Class<M> type) {
        this.type = type;
    }

    /** A message in pieces, in order, for nodes of this cluster. */
    static List<Parcel> pack(String cluster, Object message, Optional<ActorRef<Parcel>> replyTo) {
        List<byte[]> pieces = Parts.of(bytes(message));
        int parts = pieces.size();
        UUID id = parts == 1 ? WHOLE : UUID.randomUUID();
        List<Parcel> parcels = new ArrayList<>(parts);
        for (int part = 0; part < parts; part++) {
            parcels.add(new Parcel(cluster, id, part, parts, pieces.get(part), replyTo, false));
        }
        return parcels;
    }

    /** Takes a piece that was sent in this cluster; the message, once it is whole. */
    Optional<M> unpack(String cluster, Parcel parcel) {
        if (!parcel.cluster().equals(cluster)) {
            // A node with a folder of another cluster, which was told of this one by mistake: its voters are not ours.
            return Optional.empty();
        }
        if (parcel.parts() < 1 || parcel.parts() > MAX_PARTS || parcel.part() < 0 || parcel.part() >= parcel.parts()) {
            return Optional.empty();
        }
        if (parcel.parts() == 1) {
            return message(parcel.bytes());
        }
        byte[] @Nullable [] pieces = incomplete.computeIfAbsent(parcel.message(), id -> new byte[parcel.parts()][]);
        if (pieces.length != parcel.parts()) {
            return Optional.empty();
        }
        pieces[parcel.part()] = parcel.bytes();
        for (byte[] piece : pieces) {
            if (piece == null) {
                forgetOldest();
                return Optional.empty();
            }
        }
        incomplete.remove(parcel.message());
        return message(Parts.join(Arrays.asList(pieces)));
    }

    private void forgetOldest() {
        if (incomplete.size() > MAX_INCOMPLETE) {
            incomplete.remove(incomplete.keySet().iterator().next());
        }
    }

    private static byte[] bytes(Object message) {
        try {
            return MAPPER.writeValueAsBytes(message);
        } catch (JacksonException e) {
            throw new IllegalStateException("cannot send " + message.getClass(), e);
        }
    }

    private Optional<M> message(byte[] bytes) {
        try {
            return Optional.of(MAPPER.readValue(bytes, type));
        } catch (IOException e) {
            log.warn("another node sent a {} that cannot be read; is it of a newer version?", type.getSimpleName(), e);
            return Optional.empty();
        }
    }
}
