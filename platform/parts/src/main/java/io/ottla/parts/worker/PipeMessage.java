package io.ottla.parts.worker;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JsonNode;

/** A message between a node and its child JVM. Both run the same build. A part adds its own messages as records. */
@JsonTypeInfo(use = JsonTypeInfo.Id.CLASS)
public interface PipeMessage {
    /** Whether the message ends the child's silence. One that a side thread sends would hide a hang. */
    default boolean showsLife() {
        return true;
    }

    /** The response to {@link Pipe#ask}, with an HTTP status. The body of a failure is its message. */
    record Reply(long id, int status, JsonNode body) implements PipeMessage {}

    /** The node closes the pipe next, and waits for the child to exit. A pipe that closes without it means that the node has died. */
    record Stop() implements PipeMessage {}

    /** The child cannot start, and exits next. */
    record StartFailed(String reason) implements PipeMessage {}
}
