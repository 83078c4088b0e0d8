package io.ottla.parts;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The links and mirrors that this node knows. No method sends a request. Thread-safe. */
public interface NodeMirrors {
    /** The names of the cluster's links. */
    Set<String> links();

    /**
     * A link's settings with its secrets in clear; empty if there is no such link. It may read files, and throws if a
     * reference to a config provider cannot be resolved.
     */
    Map<String, String> settings(String link);

    /** Resolves the references in the settings of a link that does not exist yet, as {@link #settings} does. */
    Map<String, String> resolve(Map<String, String> settings);

    /**
     * Why a change of a link needs a caller who is authenticated or on a node's machine.
     *
     * @param changed the names that are set or deleted
     */
    Optional<String> needsTrust(String link, Set<String> changed, Map<String, String> given);

    /** Whether the address is of a node's machine. It may resolve host names. */
    boolean isNode(InetAddress address);

    /** Why clients may not write to this topic; empty if they may. */
    Optional<String> writeRefusal(String topic);

    /**
     * A number that changes whenever a link may have replaced records in the topic's first partition. State that was
     * built from the topic must then be rebuilt. It is 0 for a topic that was never a mirror, positive for a mirror, and negative
     * after its failover.
     */
    long generation(String topic);

    /** The offset up to which a link or a restore has copied the first partition of a topic that has failed over; 0 for any other topic. */
    long mirroredTo(String topic);

    /** The mirrored partitions that this node leads. */
    List<Progress> progress();

    /**
     * How far one partition is. A lag that is unknown is -1.
     *
     * @param lagBytes an estimate
     * @param copiedRecords since the leader epoch began, as {@code copiedBytes}
     */
    record Progress(
            String link,
            String topic,
            int partition,
            MirrorState state,
            long lagRecords,
            long lagBytes,
            long lagMs,
            long copiedRecords,
            long copiedBytes,
            long lostRecords) {}
}
