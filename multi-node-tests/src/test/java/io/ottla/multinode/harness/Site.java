package io.ottla.multinode.harness;

import java.util.List;

/**
 * All addresses of one node of a cluster. A node that moves takes another site.
 *
 * @param addresses where clients reach it
 * @param akka where other nodes reach it, HOST:PORT
 * @param inside what is put before a command to run it there
 */
public record Site(NodeAddresses addresses, String akka, List<String> inside) {
    /** Secured nodes replicate over a port of their own. On a host of a {@link NodeNetwork} it may be this one. */
    public static final int INTERNAL_PORT = 9094;

    static final int KAFKA_PORT = 9092;
    static final int AKKA_PORT = 2551;
    private static final int HTTP_PORT = 8080;

    public Site {
        inside = List.copyOf(inside);
    }

    /** Ports of the loopback interface that are free now. */
    public static Site free() {
        return new Site(
                NodeAddresses.ANY_FREE.reserved(), FreePorts.addresses(1).get(0), List.of());
    }

    /** The usual ports on a host of a test's own network. */
    public static Site in(NodeNetwork network, int host) {
        String at = network.host(host) + ":";
        return new Site(new NodeAddresses(at + KAFKA_PORT, at + HTTP_PORT), at + AKKA_PORT, network.inside(host));
    }

    /** Where a node at this site listens for clients. */
    public Place place() {
        return new Place(addresses, inside);
    }

    /** The same host, with other ports for clients. */
    public Place besidePlace() {
        String at = akka.substring(0, akka.indexOf(':'));
        NodeAddresses free = NodeAddresses.ANY_FREE.reserved();
        return new Place(
                new NodeAddresses(
                        free.kafka().replace("127.0.0.1", at), free.http().replace("127.0.0.1", at)),
                inside);
    }
}
