package io.ottla.actors.metadata;

import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/**
 * The former copies with records that the logs and the metadata have forgotten, until an operator has adopted or erased them (safety rule D6).
 * Their ids are settings of a reserved topic name.
 */
public final class ForgottenCopies {
    private static final ConfigResource PLACE = ConfigResource.topic("/forgotten-copies");

    private ForgottenCopies() {}

    public static boolean existIn(MetadataImage image) {
        return !image.config(PLACE).isEmpty();
    }

    /** The events that add a copy, or take it out. */
    public static List<MetadataEvent> marked(MetadataImage image, Uuid id, boolean forgotten) {
        return image.config(PLACE).containsKey(id.toString()) == forgotten
                ? List.of()
                : List.of(new MetadataEvent.ConfigChanged(
                        PLACE, id.toString(), Optional.of("true").filter(_ -> forgotten)));
    }
}
