package io.ottla.registry.state;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.PSortedSet;
import org.pcollections.TreePSet;

/**
 * The ids of one context. Immutable.
 *
 * @param uses where each id is used; an id without a use is not in it
 * @param byGuid the id by stored guid, by standard guid and by fingerprint
 * @param highest the highest id that was ever given out
 */
record ContextIds(PMap<Integer, PSortedSet<VersionKey>> uses, PMap<UUID, Integer> byGuid, int highest) {
    static final ContextIds NONE = new ContextIds(HashTreePMap.empty(), HashTreePMap.empty(), 0);

    PSortedSet<VersionKey> usesOf(int id) {
        PSortedSet<VersionKey> known = uses.get(id);
        return known == null ? TreePSet.empty() : known;
    }

    ContextIds plus(SchemaVersion schema) {
        return new ContextIds(
                uses.plus(schema.id(), usesOf(schema.id()).plus(schema.key())),
                byGuid.plus(schema.guid(), schema.id())
                        .plus(Guids.standard(schema.content()), schema.id())
                        .plus(schema.content().fingerprint(), schema.id()),
                Math.max(highest, schema.id()));
    }

    ContextIds minus(SchemaVersion schema) {
        PSortedSet<VersionKey> rest = usesOf(schema.id()).minus(schema.key());
        if (!rest.isEmpty()) {
            return new ContextIds(uses.plus(schema.id(), rest), byGuid, highest);
        }
        List<UUID> guids = Stream.of(
                        schema.guid(),
                        Guids.standard(schema.content()),
                        schema.content().fingerprint())
                .filter(guid -> Objects.equals(byGuid.get(guid), schema.id()))
                .toList();
        return new ContextIds(uses.minus(schema.id()), byGuid.minusAll(guids), highest);
    }

    ContextIds usedUpTo(int id) {
        return new ContextIds(uses, byGuid, Math.max(highest, id));
    }

    Optional<Integer> idOf(SchemaContent content) {
        return Optional.ofNullable(byGuid.get(content.fingerprint()));
    }
}
