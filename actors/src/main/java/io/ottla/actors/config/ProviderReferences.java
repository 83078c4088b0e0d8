package io.ottla.actors.config;

import io.ottla.actors.config.catalogue.Setting;
import io.ottla.text.TextFiles;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigTransformer;
import org.apache.kafka.common.config.provider.ConfigProvider;
import org.apache.kafka.common.config.provider.DirectoryConfigProvider;
import org.apache.kafka.common.config.provider.FileConfigProvider;

/** Resolves references to config providers (KIP-421) with the classes of kafka-clients. Messages never show their values. */
final class ProviderReferences {
    static final String PREFIX = "config.providers.";

    private static final Pattern REFERENCE = ConfigTransformer.DEFAULT_PATTERN;
    private static final Pattern SHELL_VARIABLE = Pattern.compile("\\$\\{\\w+}");
    private static final int UNDECODABLE = 0xFFFD;
    private static final Set<String> RENEWED = Set.of(
            "ssl.keystore.key",
            "ssl.keystore.certificate.chain",
            "ssl.truststore.certificates",
            "ottla.tier.s3.access.key",
            "ottla.tier.s3.secret.key");
    private static final Set<String> FILE_PROVIDERS =
            Set.of(FileConfigProvider.class.getName(), DirectoryConfigProvider.class.getName());

    private final Map<String, String> given;
    private final List<String> provided = new ArrayList<>();

    ProviderReferences(Map<String, String> given) {
        this.given = given;
    }

    /** Returns the value with its references replaced; throws a {@link SettingsException} if one cannot be resolved. */
    String resolve(String name, String value) {
        if (!value.contains("${") || isNeverRead(name)) {
            return value;
        }
        boolean showable = ListenerPrefix.setting(name)
                .filter(setting -> !setting.sensitive() && setting.effect().isEffective())
                .isPresent();
        if (showable && SHELL_VARIABLE.matcher(value).find()) {
            throw refusal(name + " has a reference without a provider: write ${env:NAME} and set config.providers");
        }
        return REFERENCE.matcher(value).replaceAll(match -> {
            if (ListenerPrefix.setting(name).filter(Setting::sensitive).isPresent()
                    && !given.containsKey("config.providers")) {
                return Matcher.quoteReplacement(match.group()); // A password may look like a reference.
            }
            String failure = name + ": cannot resolve " + (showable ? match.group() : "a reference") + ": ";
            return Matcher.quoteReplacement(lookUp(String.valueOf(match.group(1)), match.group(), failure));
        });
    }

    /**
     * Whether a value is resolved at each use: a key or certificate that refers to files alone. Tools renew those while a node
     * runs. Other providers may call a service, so they are asked once.
     */
    boolean isFollowed(String name, String value) {
        if (!RENEWED.contains(ListenerPrefix.behindListener(name))) {
            return false;
        }
        List<String> providers = REFERENCE
                .matcher(value)
                .results()
                .map(match -> given.getOrDefault(PREFIX + match.group(1) + ".class", "")
                        .strip())
                .toList();
        return !providers.isEmpty() && FILE_PROVIDERS.containsAll(providers);
    }

    /** A missing provider or file must not stop the start for a value that the node neither uses nor parses. */
    private static boolean isNeverRead(String name) {
        return ListenerPrefix.setting(name)
                .map(setting -> !setting.effect().isEffective() && setting.sensitive())
                .orElseGet(() -> ForeignNames.whyIgnored(name).isPresent());
    }

    /** Whether any reference was resolved. */
    boolean anyResolved() {
        return !provided.isEmpty();
    }

    /** Returns the message without the provided values and their list elements. */
    String redact(String message) {
        String secrets = provided.stream()
                .flatMap(value -> Stream.of(value.split(",")))
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .sorted(Comparator.comparingInt(String::length).reversed())
                // Short values occur in ordinary words and numbers, so they only match as whole words.
                .map(part -> part.length() < 4 ? "(?<!\\w)" + Pattern.quote(part) + "(?!\\w)" : Pattern.quote(part))
                .collect(Collectors.joining("|"));
        return secrets.isEmpty() ? message : message.replaceAll(secrets, "[hidden]");
    }

    private String lookUp(String alias, String reference, String failure) {
        String className = given.getOrDefault(PREFIX + alias + ".class", "").strip();
        if (className.isEmpty()
                || !GivenSettings.elements(given.getOrDefault("config.providers", ""))
                        .contains(alias)) {
            throw refusal(failure + "list its provider in config.providers and set " + PREFIX + "NAME.class");
        }
        String value;
        try (ConfigProvider provider = create(className, failure)) {
            provider.configure(parameters(alias));
            value = new ConfigTransformer(Map.of(alias, provider))
                    .transform(Map.of("value", reference))
                    .data()
                    .getOrDefault("value", reference);
        } catch (IOException | KafkaException | IllegalArgumentException e) {
            // The provider's own message may quote a secret.
            throw refusal(failure + "the provider failed; check that the path is readable, and " + PREFIX + alias
                    + ".param.*");
        }
        if (REFERENCE.matcher(value).find()) {
            throw refusal(failure + "the provider has no value for it; define the variable or key");
        }
        if (value.indexOf(UNDECODABLE) >= 0) {
            throw refusal(failure + "its value is not text in this locale; run with LC_ALL=C.UTF-8");
        }
        provided.add(value);
        return value;
    }

    private Map<String, String> parameters(String alias) {
        String prefix = PREFIX + alias + ".param.";
        return given.entrySet().stream()
                .filter(entry -> entry.getKey().startsWith(prefix))
                .collect(Collectors.toMap(entry -> entry.getKey().substring(prefix.length()), Map.Entry::getValue));
    }

    private static ConfigProvider create(String className, String failure) {
        if (className.equals(FileConfigProvider.class.getName())) {
            return new DecodingFileProvider();
        }
        try {
            return Class.forName(className)
                    .asSubclass(ConfigProvider.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException | ClassCastException | LinkageError e) {
            throw refusal(failure + className + " is not a config provider on the class path; use EnvVarConfigProvider,"
                    + " FileConfigProvider or DirectoryConfigProvider of " + ConfigProvider.class.getPackageName());
        }
    }

    private static SettingsException refusal(String problem) {
        return new SettingsException(List.of(problem));
    }

    /** Kafka's file provider, with the encodings that all other properties files may have. */
    private static final class DecodingFileProvider extends FileConfigProvider {
        @Override
        protected Reader reader(Path path) throws IOException {
            Properties properties = new Properties();
            properties.putAll(TextFiles.readProperties(path));
            StringWriter text = new StringWriter();
            properties.store(text, null);
            return new StringReader(text.toString());
        }
    }
}
