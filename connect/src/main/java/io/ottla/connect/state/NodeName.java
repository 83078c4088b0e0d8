package io.ottla.connect.state;

/**
 * The names under which nodes own units: {@code #CLUSTER/NODE/INCARNATION@ADDRESS} (safety rule X4). Releases before 0.3.0 go by
 * their HTTP address alone, and take any other text for another node. The {@code #} sorts before every address, so they leave the
 * placing to the newer nodes.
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
        return isUnique(name) ? name.substring(name.lastIndexOf('@') + 1) : name;
    }

    /** False for the address of an earlier release, which several nodes may share. */
    static boolean isUnique(String name) {
        return name.startsWith(MARK);
    }
}
