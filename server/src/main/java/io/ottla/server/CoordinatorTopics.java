package io.ottla.server;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.ottla.coordinators.group.format.GroupRecordCodec;
import io.ottla.coordinators.group.state.GroupRecord;
import io.ottla.coordinators.group.state.assignor.PartitionSet;
import io.ottla.coordinators.group.state.consumer.ConsumerRecord;
import io.ottla.coordinators.group.state.consumer.OwnedPartitions;
import io.ottla.coordinators.runtime.format.MalformedRecordException;
import io.ottla.coordinators.share.StateRecordCodec;
import io.ottla.coordinators.transaction.format.TransactionRecordCodec;
import io.ottla.coordinators.transaction.state.TransactionRecord;
import io.ottla.records.TopicFormat;
import io.ottla.records.codec.Bytes;
import io.ottla.records.codec.JsonData;
import io.ottla.schemas.UnfitData;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;

/** Shows the records of the coordinators as JSON, through the code that reads them for the broker. */
public final class CoordinatorTopics implements TopicFormat {
    /** The kinds of keys, by the record that a tombstone stands for. */
    private static final Map<Class<?>, String> KINDS = Map.of(
            GroupRecord.OffsetForgotten.class, "offset",
            GroupRecord.GroupForgotten.class, "group",
            ConsumerRecord.GroupRemoved.class, "group epoch",
            ConsumerRecord.MemberRemoved.class, "member",
            ConsumerRecord.PatternRemoved.class, "pattern",
            ConsumerRecord.TargetRemoved.class, "target epoch",
            ConsumerRecord.MemberTargetRemoved.class, "target assignment",
            ConsumerRecord.MemberAssignmentRemoved.class, "current assignment",
            TransactionRecord.Forgotten.class, "transaction");

    /** For the service loader. */
    public CoordinatorTopics() {}

    @Override
    public boolean covers(String topic) {
        return topic.equals(Topic.GROUP_METADATA_TOPIC_NAME)
                || topic.equals(Topic.TRANSACTION_STATE_TOPIC_NAME)
                || topic.equals(Topic.SHARE_GROUP_STATE_TOPIC_NAME);
    }

    @Override
    public Read read(String topic, byte[] key, byte @Nullable [] value) {
        Object tombstone = parse(topic, key, null);
        ObjectNode names = fields(tombstone);
        ObjectNode shownKey = JsonData.NODES.objectNode().put("type", kind(tombstone));
        names.properties().removeIf(name -> name.getValue().isNull());
        String entity = topic.equals(Topic.TRANSACTION_STATE_TOPIC_NAME) ? "transactionalId" : "groupId";
        names.properties()
                .forEach(name ->
                        shownKey.set(name.getKey().equals("entityId") ? entity : name.getKey(), name.getValue()));
        if (shownKey.get("partition") instanceof ObjectNode partition) {
            shownKey.remove("partition");
            shownKey.setAll(partition);
        }
        if (value == null) {
            return new Read(shownKey, null);
        }
        ObjectNode content = fields(parse(topic, key, ByteBuffer.wrap(value)));
        names.fieldNames().forEachRemaining(content::remove);
        return new Read(shownKey, content.size() == 1 ? content.elements().next() : content);
    }

    /** Records without an entry in {@link #KINDS} are named after their classes, as in "share group epoch". */
    private static String kind(Object tombstone) {
        String name = tombstone.getClass().getName().replaceAll(".*\\.|Record|\\$", "");
        return KINDS.getOrDefault(
                tombstone.getClass(), name.replaceAll("(?<=.)(?=\\p{Lu})", " ").toLowerCase(Locale.ROOT));
    }

    private static Object parse(String topic, byte[] key, @Nullable ByteBuffer value) {
        try {
            Optional<?> record = switch (topic) {
                case Topic.GROUP_METADATA_TOPIC_NAME -> GroupRecordCodec.read(ByteBuffer.wrap(key), value);
                case Topic.TRANSACTION_STATE_TOPIC_NAME -> TransactionRecordCodec.read(ByteBuffer.wrap(key), value);
                default -> StateRecordCodec.read(ByteBuffer.wrap(key), value);
            };
            return record.orElseThrow(() -> new UnfitData("this version does not know the kind of its key"));
        } catch (MalformedRecordException e) {
            throw new UnfitData(String.valueOf(e.getMessage()));
        }
    }

    private static ObjectNode fields(Object record) {
        ObjectNode object = JsonData.NODES.objectNode();
        for (RecordComponent field : record.getClass().getRecordComponents()) {
            try {
                object.set(field.getName(), json(field.getAccessor().invoke(record)));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot read " + field, e);
            }
        }
        return object;
    }

    private static JsonNode json(@Nullable Object value) {
        return switch (value) {
            case Optional<?> optional -> json(optional.orElse(null));
            case Number number -> LongNode.valueOf(number.longValue());
            case Boolean truth -> BooleanNode.valueOf(truth);
            case Collection<?> items ->
                JsonData.NODES
                        .arrayNode()
                        .addAll(items.stream().map(CoordinatorTopics::json).toList());
            case Map<?, ?> entries -> {
                ObjectNode object = JsonData.NODES.objectNode();
                entries.forEach((name, entry) -> object.set(String.valueOf(name), json(entry)));
                yield object;
            }
            case TopicPartition partition ->
                JsonData.NODES.objectNode().put("topic", partition.topic()).put("partition", partition.partition());
            case OwnedPartitions owned -> json(owned.partitions());
            case PartitionSet set -> {
                ObjectNode byTopic = JsonData.NODES.objectNode();
                set.forEach((topic, partition) ->
                        byTopic.withArrayProperty(topic.toString()).add(partition));
                yield byTopic;
            }
            case org.apache.kafka.common.utils.Bytes bytes -> Bytes.base64(bytes.get());
            case null -> NullNode.instance;
            default -> value instanceof Record ? fields(value) : TextNode.valueOf(value.toString());
        };
    }
}
