package io.ottla.protocol.sasl;

import io.ottla.actors.config.BrokerSettings;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.JaasContext;

/**
 * The JAAS configuration of one mechanism of a listener.
 *
 * @param source where it is written, for messages
 * @param modules empty if it is unreadable or malformed
 */
record ListenerJaas(String source, List<AppConfigurationEntry> modules) {
    private static final String SETTING = "sasl.jaas.config";
    private static final String FILE_PROPERTY = "java.security.auth.login.config";

    /** Reads {@code sasl.jaas.config}, else the JVM's JAAS file. Empty if neither is set. */
    static Optional<ListenerJaas> load(String listener, String mechanism, BrokerSettings settings) {
        Optional<String> inline = settings.findSecret(SETTING);
        if (inline.isEmpty() && System.getProperty(FILE_PROPERTY) == null) {
            return Optional.empty();
        }
        String source =
                inline.isPresent() ? SETTING : "the KafkaServer section of " + System.getProperty(FILE_PROPERTY);
        Map<String, Password> config = new HashMap<>();
        inline.ifPresent(text -> config.put(mechanism.toLowerCase(Locale.ROOT) + "." + SETTING, new Password(text)));
        try {
            return Optional.of(new ListenerJaas(
                    source,
                    JaasContext.loadServerContext(new ListenerName(listener), mechanism, config)
                            .configurationEntries()));
        } catch (RuntimeException malformed) {
            return Optional.of(new ListenerJaas(source, List.of())); // The parser's message may quote a password.
        }
    }

    /** The entries of one login module. Throws an {@link IllegalArgumentException} with an example if none could be read. */
    List<AppConfigurationEntry> entriesOf(String module, String exampleOptions) {
        if (modules.isEmpty()) {
            throw new IllegalArgumentException(source + " is unreadable or malformed"
                    + fileFault().map(fault -> " (" + fault + ")").orElse("") + "; write " + module + " required "
                    + exampleOptions + ";");
        }
        return modules.stream()
                .filter(entry -> entry.getLoginModuleName().equals(module))
                .toList();
    }

    private Optional<String> fileFault() {
        return source.equals(SETTING)
                ? Optional.empty()
                : faultOf(Path.of(System.getProperty(FILE_PROPERTY, "").replaceFirst("^=?(file:)?", "")));
    }

    /** What is wrong with a JAAS file as a whole. The JDK reads it, and only as UTF-8 without a mark. */
    static Optional<String> faultOf(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            int first = in.read();
            if (first < 0) {
                return Optional.of("the file is empty");
            }
            return first == 0 || first > Byte.MAX_VALUE
                    ? Optional.of("save the file as UTF-8 without a byte order mark")
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.of("the file is missing or cannot be read");
        }
    }
}
