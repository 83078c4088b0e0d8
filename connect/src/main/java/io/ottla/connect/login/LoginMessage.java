package io.ottla.connect.login;

import io.ottla.parts.worker.PipeMessage;
import java.util.List;
import java.util.Map;

/** A message from a node to its login process. */
public sealed interface LoginMessage extends PipeMessage {
    /** The first message: the worker's properties, and the folders of the shared jars. */
    record Start(Map<String, String> settings, List<String> sharedPath) implements LoginMessage {}

    /** A challenge in Base64; the first of a login is empty. The reply has {@code response}, which may be null, and {@code complete}. */
    record Challenge(long id, long login, String host, String challenge) implements LoginMessage {}
}
