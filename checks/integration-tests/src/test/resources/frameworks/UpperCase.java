import com.michelin.kstreamplify.context.KafkaStreamsExecutionContext;
import com.michelin.kstreamplify.initializer.KafkaStreamsInitializer;
import com.michelin.kstreamplify.initializer.KafkaStreamsStarter;
import com.michelin.kstreamplify.service.KubernetesService;
import java.util.Locale;
import java.util.Properties;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;

/** A Kstreamplify application that takes its settings as arguments and prints its probes instead of serving them. */
public class UpperCase extends KafkaStreamsInitializer {
    public static void main(String[] arguments) {
        UpperCase application = new UpperCase();
        application.properties = new Properties();
        application.kafkaProperties = new Properties();
        for (String argument : arguments) {
            application.kafkaProperties.put(argument.split("=")[0], argument.split("=")[1]);
        }
        String input = application.kafkaProperties.getProperty("application.id");
        application.init(new KafkaStreamsStarter() {
            @Override
            public void topology(StreamsBuilder builder) {
                builder.<String, String>stream(input)
                        .mapValues(text -> text.toUpperCase(Locale.ROOT))
                        .to(input + ".upper");
            }

            @Override
            public String dlqTopic() {
                return "";
            }
        });
    }

    @Override
    protected void initProperties() {
        KafkaStreamsExecutionContext.registerProperties(kafkaProperties);
    }

    @Override
    protected void startHttpServer() {}

    @Override
    protected void onStateChange(KafkaStreams.State state, KafkaStreams.State before) {
        KubernetesService probes = new KubernetesService(this);
        String label = state == KafkaStreams.State.RUNNING ? "ready" : state.name().toLowerCase(Locale.ROOT);
        System.out.println(label + " " + probes.getReadiness() + ", live " + probes.getLiveness());
    }
}
