package io.ottla.actors.mirror;

import io.ottla.actors.config.BrokerSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The rules for a link that logs in with OAUTHBEARER. Only Kafka's own classes run, and only against URLs that the node allows. */
public final class LinkTokens {
    /** The node's setting with the allowed token URLs. */
    public static final String ALLOWED_URLS = "ottla.sasl.oauthbearer.allowed.token.urls";

    static final String MODULE = "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule";
    static final String URL = "sasl.oauthbearer.token.endpoint.url";
    static final Pattern NAMES =
            Pattern.compile("sasl\\.login\\.(callback\\.handler\\.class|(connect|read)\\.timeout\\.ms"
                    + "|retry\\.backoff(\\.max)?\\.ms|refresh\\.(buffer\\.seconds|min\\.period\\.seconds|window\\.(factor|jitter)))"
                    + "|sasl\\.oauthbearer\\.(token\\.endpoint\\.url|client\\.credentials\\.client\\.(id|secret)|scope"
                    + "|(scope|sub)\\.claim\\.name|header\\.urlencode)");

    private static final String HANDLER = "sasl.login.callback.handler.class";
    private static final String KAFKAS_HANDLER =
            "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler";
    /** The handler's name before Kafka 3.4. */
    private static final String KAFKAS_OLD_HANDLER =
            "org.apache.kafka.common.security.oauthbearer.secured.OAuthBearerLoginCallbackHandler";
    /** The options of the JAAS entry configure the TLS connection to the issuer, and these would load classes. */
    private static final Pattern CLASS_OPTION = Pattern.compile("ssl\\.engine\\.factory\\.class|security\\.providers");

    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:([0-3][0-7]{2}|[0-7]{1,2})|(.))");
    private static final String TIMEOUT_MS = "10000";

    private LinkTokens() {}

    /** Why a link may not name these classes. */
    static Optional<String> classFault(Map<String, String> given) {
        String handler = given.getOrDefault(HANDLER, KAFKAS_HANDLER).strip();
        boolean foreign = !List.of(KAFKAS_HANDLER, KAFKAS_OLD_HANDLER).contains(handler)
                || hasClassOption(given.getOrDefault("sasl.jaas.config", ""));
        return foreign
                ? Optional.of("A link runs in the broker, so its login may use only Kafka's " + KAFKAS_HANDLER
                        + ". For another login, use a flow.")
                : Optional.empty();
    }

    /** Kafka reads the entry with the JDK's tokenizer, which resolves escapes in a quoted name. */
    private static boolean hasClassOption(String jaas) {
        String unescaped = ESCAPE.matcher(jaas)
                .replaceAll(escape -> Matcher.quoteReplacement(
                        escape.group(1) == null
                                ? escape.group(2)
                                : Character.toString(Integer.parseInt(escape.group(1), 8))));
        return CLASS_OPTION.matcher(jaas).find()
                || CLASS_OPTION.matcher(unescaped).find();
    }

    /**
     * Like {@link #urlFault}, but for settings whose references are not resolved yet. A URL with a reference is checked before each use.
     */
    public static Optional<String> givenUrlFault(Map<String, String> given, BrokerSettings node) {
        return given.getOrDefault(URL, "").contains("${") ? Optional.empty() : urlFault(given, node);
    }

    /** Why the node would not fetch a token from the link's URL. */
    static Optional<String> urlFault(Map<String, String> resolved, BrokerSettings node) {
        return Optional.ofNullable(resolved.get(URL))
                .filter(url -> !node.getList(ALLOWED_URLS).contains(url.strip()))
                .map(url ->
                        "The nodes do not allow the link's " + URL + ". Add it to " + ALLOWED_URLS + " on every node.");
    }

    /** The settings for Kafka's client. Without time-outs, it would wait for a silent issuer for ever. */
    static Map<String, String> completed(Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        if (all.containsKey(URL) || all.containsKey(HANDLER)) {
            all.put(HANDLER, KAFKAS_HANDLER);
            all.putIfAbsent("sasl.login.connect.timeout.ms", TIMEOUT_MS);
            all.putIfAbsent("sasl.login.read.timeout.ms", TIMEOUT_MS);
        }
        return all;
    }
}
