package io.ottla.connect.state;

/**
 * The names under which nodes own units: {@code #CLUSTER/NODE/INCARNATION@ADDRESS} (safety rule X4). A stored status may name a node by
 * its HTTP address alone.
 */
public final class NodeName {
    private static final String MARK = "#";

    private NodeName() {}

    /** A name that no other node has, whatever its address. */
    public static String of(String clusterId, int nodeId, String incarnation, String address) {
        return MARK + clusterId + "/" + nodeId + "/" + incarnation + "@" + address;
    }

    /** The node's HTTP address, which users see as {@code worker_id}. */
    public static String address(String name) {
        return name.startsWith(MARK) ? name.substring(name.lastIndexOf('@') + 1) : name;
    }
}
