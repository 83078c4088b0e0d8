package io.ottla.tier.saved;

import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.tier.format.Retirement;
import io.ottla.tier.format.TierCodec;
import io.ottla.tier.store.ObjectStore;
import io.ottla.tier.store.StoreException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;

/**
 * What the last saved state had of a deleted topic. States are soon replaced, so the topic's folder keeps this.
 *
 * @param savedMs when that state was saved; 0 if no state names the folder
 * @param wholeMs the folder has all records from before this wall time; 0 if the state does not show that
 * @param groups the groups, with their offsets in this topic only
 */
public record LastState(long savedMs, long wholeMs, List<StatePart.Group> groups) {
    public static final LastState NONE = new LastState(0, 0, List.of());

    /** Extracts the topic's part of the newest state that names the folder with this id. */
    public static LastState find(SavedStates states, String storeId, Uuid id, Map<Integer, TierPointer> pointers)
            throws IOException {
        try {
            for (StateIndex index : states.indexes(storeId)) {
                StatePart.Tiered topic = states.tieredTopics(Optional.of(index))
                        .get(states.keys().topic(id));
                if (topic != null) {
                    List<StatePart.Group> groups = new ArrayList<>();
                    states.visit(
                            index,
                            StateIndex.Kind.GROUPS,
                            part -> part.groups().stream()
                                    .map(group -> new StatePart.Group(
                                            group.name(),
                                            group.share(),
                                            group.offsets().stream()
                                                    .filter(one -> one.topicId()
                                                            .equals(Optional.of(topic.topicId()
                                                                    .orElse(id))))
                                                    .toList(),
                                            Map.of()))
                                    .filter(group -> !group.offsets().isEmpty())
                                    .forEach(groups::add));
                    boolean whole = !topic.logEnds().isEmpty()
                            && IntStream.range(0, topic.logEnds().size())
                                    .allMatch(number -> topic.isWithin(
                                            number,
                                            pointers.getOrDefault(number, TierPointer.NONE)
                                                    .next()));
                    return new LastState(index.savedMs(), whole ? index.savedMs() : 0, groups);
                }
            }
        } catch (StoreException failure) {
            failure.rethrowUnlessOfObject();
        }
        return NONE;
    }

    /** Reads the last state from a retirement's object. Versions before 0.5.0 leave that object empty. */
    public static LastState read(ObjectStore store, String topicFolder, Optional<Retirement> retired)
            throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        if (retired.isPresent()) {
            store.get(retired.get().key(topicFolder), bytes);
        }
        return bytes.size() == 0
                ? NONE
                : TierCodec.decode(topicFolder, bytes.toByteArray(), OptionalInt.empty(), LastState.class);
    }

    /** The groups, with their offsets in a topic of this name. */
    public List<StatePart.Group> groupsIn(String topic) {
        return groups.stream()
                .map(group -> new StatePart.Group(
                        group.name(),
                        group.share(),
                        group.offsets().stream()
                                .map(one -> new StatePart.Offset(
                                        topic, one.topicId(), one.partition(), one.offset(), one.metadata()))
                                .toList(),
                        Map.of()))
                .toList();
    }
}
