package io.ottla.protocol.fetch;

import io.ottla.actors.relay.state.Pointer;
import io.ottla.limits.conventions.OwnField;
import java.util.List;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;

/** What fetches between nodes say about replication through the store. It travels in their second {@link OwnField}. */
public final class RelayFields {
    private RelayFields() {}

    /** Makes a follower's fetch ask for records, and not for pointers. */
    public static void decline(FetchRequestData request) {
        OwnField.putSecond(request, (byte) 1);
    }

    static boolean declines(FetchRequestData request) {
        return OwnField.secondOf(request).isPresent();
    }

    static void point(FetchResponseData.PartitionData data, List<Pointer> pointers) {
        OwnField.putSecond(data, Pointer.toBytes(pointers));
    }

    /** The pointers that stand for a partition's records; none if it has the records. */
    public static List<Pointer> pointers(FetchResponseData.PartitionData data) {
        return OwnField.secondOf(data).map(Pointer::read).orElse(List.of());
    }
}
