package io.ottla.server.options;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.Listener;
import io.ottla.actors.metadata.security.FirstUser;
import io.ottla.server.lifecycle.StartFailure;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** The settings that follow from {@code --secure}: TLS, SCRAM, ACLs and an administrator. Those that the operator has given hold. */
public final class SecureDefaults {
    /** What {@code --secure} says, as a setting. */
    public static final String KEY_FILE = "ottla.cluster.key.file";

    /** What {@code --insecure} says, as a setting. */
    public static final String INSECURE = "ottla.insecure.accepted";

    /** The folder with the node's certificate. */
    public static final String CERTIFICATES = "ottla.cluster.certificates";

    /** The administrator, unless {@code --first-user} names another. */
    public static final String ADMINISTRATOR = "admin";

    /** The value of {@code authorizer.class.name} that switches ACLs on. */
    public static final String AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

    private SecureDefaults() {}

    /** The given settings with those added. The node issues its certificate into the folder. */
    static Map<String, String> addTo(
            Map<String, String> given,
            NodeOptions options,
            Path folder,
            Function<Map<String, String>, BrokerSettings> parser) {
        if (given.containsKey(CERTIFICATES)) {
            throw StartFailure.usage("with --secure the node issues its own certificate: remove " + CERTIFICATES);
        }
        Map<String, String> all = new HashMap<>(given);
        all.put(CERTIFICATES, folder.toString());
        all.putIfAbsent("listeners", "SASL_SSL://" + options.kafka());
        all.putIfAbsent("sasl.enabled.mechanisms", "SCRAM-SHA-512,SCRAM-SHA-256");
        all.putIfAbsent("authorizer.class.name", AUTHORIZER);
        String administrator = options.firstUser().map(FirstUser::name).orElse(ADMINISTRATOR);
        all.merge("super.users", "User:" + administrator, (theirs, own) -> theirs + ";" + own);
        for (Listener listener : parser.apply(all).listeners()) {
            String prefix = "listener.name." + listener.name().toLowerCase(Locale.ROOT) + ".";
            if (listener.protocol().name().endsWith("SSL") && !hasKeys(given, prefix)) {
                all.put(
                        prefix + "ssl.keystore.location",
                        folder.resolve("node.pem").toString());
            }
        }
        return all;
    }

    private static boolean hasKeys(Map<String, String> given, String prefix) {
        return Stream.of("ssl.keystore.location", "ssl.keystore.key")
                .flatMap(name -> Stream.of(name, prefix + name))
                .anyMatch(name -> given.keySet().stream().anyMatch(name::equalsIgnoreCase));
    }
}
