package io.ottla.actors.config;

import io.ottla.text.TextFiles;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigTransformer;
import org.apache.kafka.common.config.provider.ConfigProvider;
import org.apache.kafka.common.config.provider.FileConfigProvider;

/** Resolves references to config providers (KIP-421) with the classes of kafka-clients. Messages never show their values. */
final class ProviderReferences {
    static final String PREFIX = "config.providers.";

    private static final Pattern REFERENCE = ConfigTransformer.DEFAULT_PATTERN;
    private static final Pattern SHELL_VARIABLE = Pattern.compile("\\$\\{\\w+}");
    private static final int UNDECODABLE = 0xFFFD;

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

    /** Whether a setting holds a key, a certificate or the password of one. Tools renew these while a node runs. */
    static boolean isRenewed(String name) {
        return ListenerPrefix.setting(name)
                .filter(setting -> setting.sensitive() && setting.name().startsWith("ssl."))
                .isPresent();
    }

    /** As {@link #resolve}, but a text that names no listed provider stays as it is: a password may look like a reference. */
    String resolveListed(String name, String value) {
        List<String> listed = GivenSettings.elements(given.getOrDefault("config.providers", ""));
        return REFERENCE.matcher(value).results().anyMatch(match -> listed.contains(match.group(1)))
                ? resolve(name, value)
                : value;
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

    /** Kafka's file provider, with the encodings that all other files may have. */
    private static final class DecodingFileProvider extends FileConfigProvider {
        @Override
        protected Reader reader(Path path) throws IOException {
            return new StringReader(TextFiles.read(path));
        }
    }
}
