import org.apache.kafka.connect.mirror.TopicFilter;

/** A user's filter, compiled against MirrorMaker's jars. */
public final class OrdersFilter implements TopicFilter {
    @Override
    public boolean shouldReplicateTopic(String topic) {
        return topic.equals("orders");
    }
}
