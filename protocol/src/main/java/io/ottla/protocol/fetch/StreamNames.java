package io.ottla.protocol.fetch;

import io.ottla.actors.config.NodeThreads;

/** The client ids by which a leader tells the fetch streams of one node apart. */
public final class StreamNames {

    private static final String NUMBER = "-stream-";

    private StreamNames() {}

    /** The first stream has the id that a node with one stream has. */
    public static String clientId(int node, int stream) {
        return "ottla-replica-" + node + (stream == 0 ? "" : NUMBER + stream);
    }

    /** The number of the stream with this client id; 0 for any other id. */
    public static int numberIn(String clientId) {
        int at = clientId.lastIndexOf(NUMBER);
        String digits = at < 0 ? "" : clientId.substring(at + NUMBER.length());
        for (int stream = 1; stream < NodeThreads.MAX_LEADER_STREAMS && at >= 0; stream++) {
            if (digits.equals(Integer.toString(stream))) {
                return stream;
            }
        }
        return 0;
    }
}
