package io.ottla.actors.access;

import io.ottla.actors.metadata.security.Acls;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The authorization checks of one request or fetch session. It remembers its decisions until the ACLs change, so a topic
 * with many partitions is checked and logged once. Thread-safe.
 */
public final class Access {
    private static final int MAX_REMEMBERED = 1024;
    private static final int MAX_REMEMBERED_NAME = 255;

    private final Authorizer authorizer;
    private final Caller caller;
    private final String api;
    private volatile @Nullable Memory memory;

    private record Check(Operation operation, Resource resource) {}

    /** An idle fetch session must not keep an earlier version of all ACLs. */
    private record Memory(WeakReference<Acls> acls, Map<Check, Boolean> decisions) {}

    /** The checks of this caller; {@code api} names the request in the audit log. */
    public Access(Authorizer authorizer, Caller caller, String api) {
        this.authorizer = authorizer;
        this.caller = caller;
        this.api = api;
    }

    /** Who is checked. */
    public Caller caller() {
        return caller;
    }

    /** Whether the caller may do what it has requested. The decision goes to the audit log. */
    public boolean allows(Operation operation, Resource resource) {
        Optional<Acls> acls = authorizer.acls();
        // The right to dead letters also begins when their topic gets its settings.
        if (acls.isEmpty()
                || resource.name().length() > MAX_REMEMBERED_NAME
                || (resource.holdsLetters() && !permits(operation, resource))) {
            return authorizer.allowsAudited(caller, operation, resource, api);
        }
        return decisions(acls.get())
                .computeIfAbsent(
                        new Check(operation, resource),
                        _ -> authorizer.allowsAudited(caller, operation, resource, api));
    }

    /** Like {@link #allows} for the first of two sufficient rights: a denial is not logged. */
    public boolean allowsAsAlternative(Operation operation, Resource resource) {
        return permits(operation, resource) && allows(operation, resource);
    }

    /** Whether the caller may create or delete a topic, by its right on the cluster or on the topic. */
    public boolean allowsOnClusterOrTopic(Operation operation, Resource topic) {
        return (!authorizer.reserves(operation, topic) && allowsAsAlternative(operation, Resource.CLUSTER))
                || allows(operation, topic);
    }

    /** Whether the caller would be allowed to do this. Not logged: for filtering lists and for listing rights. */
    public boolean permits(Operation operation, Resource resource) {
        return authorizer.allows(caller, operation, resource);
    }

    /** Whether the caller would be allowed to do this with at least one resource of the type. Not logged. */
    public boolean permitsAny(Operation operation, Resource.Type type) {
        return authorizer.allowsAny(caller, operation, type);
    }

    @SuppressWarnings("ReferenceEquality") // Every change of the ACLs makes a new object; equals would scan them.
    private Map<Check, Boolean> decisions(Acls acls) {
        Memory current = memory;
        if (current == null
                || current.acls().get() != acls
                || current.decisions().size() > MAX_REMEMBERED) {
            current = new Memory(new WeakReference<>(acls), new ConcurrentHashMap<>());
            memory = current;
        }
        return current.decisions();
    }
}
