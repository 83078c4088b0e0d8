package io.ottla.actors.metadata;

import java.util.List;

/**
 * What an operator is told of a {@link BrokerlessNode}. Kafka's protocol lists only brokers, so DescribeConfigs shows these
 * nodes as the settings of a reserved topic name: {@code ID = up|down HOST ROLE,ROLE}. Readers ignore further words.
 */
public record BrokerlessListing(boolean up, String host, List<String> roles) {
    /** The reserved topic name. */
    public static final String RESOURCE = "/brokerless";

    /** The listing of a node. */
    public static BrokerlessListing of(BrokerlessNode node) {
        return new BrokerlessListing(!node.process().fenced(), node.process().host(), node.roles());
    }

    /** Reads a {@link #text}. */
    public static BrokerlessListing parse(String text) {
        String[] words = text.split(" ", -1);
        return new BrokerlessListing(words[0].equals("up"), words[1], List.of(words[2].split(",", -1)));
    }

    /** The value of the node's setting. */
    public String text() {
        return String.join(" ", up ? "up" : "down", host, String.join(",", roles));
    }
}
