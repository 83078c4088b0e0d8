package org.apache.kafka.connect.util;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/** What MirrorMaker's connectors use of the class of this name in Kafka's runtime. */
public final class TopicAdmin implements AutoCloseable {
    final Admin admin;

    /** Takes the client over. */
    public TopicAdmin(Map<String, Object> settings, Admin admin) {
        this.admin = admin;
    }

    /** Begins the definition of a topic with the broker's defaults. */
    public static NewTopicBuilder defineTopic(String name) {
        return new NewTopicBuilder(name);
    }

    @Override
    public void close() {
        admin.close();
    }

    /** The definition of a topic. A count of -1 is the broker's default. */
    public static final class NewTopicBuilder {
        private final String name;
        private final Map<String, String> settings = new HashMap<>();
        private int partitions = -1;
        private short replicas = -1;

        private NewTopicBuilder(String name) {
            this.name = name;
        }

        /** Sets the cleanup policy. */
        public NewTopicBuilder compacted() {
            settings.put("cleanup.policy", "compact");
            return this;
        }

        /** Sets the number of partitions. */
        public NewTopicBuilder partitions(int count) {
            partitions = count;
            return this;
        }

        /** Sets the number of replicas. */
        public NewTopicBuilder replicationFactor(short count) {
            replicas = count;
            return this;
        }

        /** The request that creates it. */
        public NewTopic build() {
            return new NewTopic(name, partitions, replicas).configs(settings);
        }
    }
}
