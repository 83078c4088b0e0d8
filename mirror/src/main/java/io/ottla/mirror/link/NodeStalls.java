package io.ottla.mirror.link;

import io.ottla.mirror.link.admin.Link;
import io.ottla.parts.PartContext;
import io.ottla.parts.stall.Stall;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The stalls that this node can show. A keeper cannot publish its own while the disk is full, so its node adds them. Thread-safe. */
public final class NodeStalls implements AutoCloseable {
    private final Map<String, LinkStalls> byLink = new ConcurrentHashMap<>();

    private NodeStalls() {}

    public static NodeStalls of(PartContext node) {
        return node.shared(NodeStalls.class, NodeStalls::new);
    }

    /** Returns the stalls for a new keeper of the link. */
    LinkStalls add(String link) {
        LinkStalls stalls = new LinkStalls();
        byLink.put(link, stalls);
        return stalls;
    }

    void remove(String link) {
        byLink.remove(link);
    }

    /** The stalls of a link, by subject. */
    public Map<String, Stall> shown(Link link) {
        Map<String, Stall> stalls = LinkStalls.stored(link);
        LinkStalls kept = byLink.get(link.name());
        if (kept != null) {
            kept.current().forEach(stalls::putIfAbsent);
        }
        return stalls;
    }

    @Override
    public void close() {
        byLink.clear();
    }
}
