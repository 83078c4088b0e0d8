package io.ottla.s3;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.tier.store.StoreException;
import io.ottla.tier.store.StoreException.Kind;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.endpoints.S3EndpointProvider;

/** Where the bucket is, and how to reach it. The prefix is empty or ends with a slash. */
record S3Settings(
        String bucket,
        String prefix,
        URI endpoint,
        String region,
        boolean pathStyle,
        Duration timeout,
        PutOptions puts) {
    static final String URL = "ottla.tier.url";
    static final String ENDPOINT = "ottla.tier.s3.endpoint";
    static final String REGION = "ottla.tier.s3.region";
    static final String PATH_STYLE = "ottla.tier.s3.path.style";
    static final String CREDENTIALS = "ottla.tier.s3.credentials";
    static final String ACCESS_KEY = "ottla.tier.s3.access.key";
    static final String SECRET_KEY = "ottla.tier.s3.secret.key";
    static final String CA_FILE = "ottla.tier.s3.ca.file";
    static final String TIMEOUT = "ottla.tier.request.timeout.ms";

    private static final int HIGHEST_PORT = 65_535;

    /** Messages do not repeat a wrong URL, because it may hold a password. */
    static S3Settings read(URI url, BrokerSettings settings) throws StoreException {
        String bucket = Objects.requireNonNullElse(url.getRawAuthority(), "");
        if (!bucket.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,254}")
                || url.getQuery() != null
                || url.getFragment() != null) {
            throw wrong(URL + " must be s3://bucket or s3://bucket/prefix; the server belongs in " + ENDPOINT);
        }
        String prefix = url.getPath().replaceAll("^/+|/+$", "");
        if (!prefix.isEmpty() && !isPlain(prefix)) {
            throw wrong("the prefix in " + URL + " has a part that is empty, '.' or '..'");
        }
        String region = text(settings, REGION).orElse("");
        if (!region.matches("[A-Za-z0-9][A-Za-z0-9_-]{0,62}")) {
            throw wrong(REGION + " must be the name of a region, such as us-east-1");
        }
        Optional<String> endpoint = text(settings, ENDPOINT);
        return new S3Settings(
                bucket,
                prefix.isEmpty() ? "" : prefix + "/",
                endpoint.isPresent() ? endpoint(endpoint.get()) : endpointOfAws(region),
                region,
                settings.given().getOrDefault(PATH_STYLE, "").isBlank()
                        ? endpoint.isPresent()
                        : settings.getBoolean(PATH_STYLE),
                Duration.ofMillis(settings.getInt(TIMEOUT)),
                PutOptions.read(settings));
    }

    private static URI endpoint(String text) throws StoreException {
        String rule = ENDPOINT + " must be https://host[:port] or http://host[:port], without a user or a query";
        try {
            URI endpoint = new URI(text.replaceAll("/+$", ""));
            if (!text.matches("https?://[^@?#]+") || endpoint.getHost() == null || endpoint.getPort() > HIGHEST_PORT) {
                throw wrong(rule);
            }
            return endpoint;
        } catch (URISyntaxException malformed) {
            throw wrong(rule);
        }
    }

    /** A client without an endpoint would take one from the environment. This reads only the SDK's own table. */
    private static URI endpointOfAws(String region) throws StoreException {
        try {
            return S3EndpointProvider.defaultProvider()
                    .resolveEndpoint(wanted -> wanted.region(Region.of(region)))
                    .join()
                    .endpointUrl()
                    .toUri();
        } catch (CompletionException unknown) {
            throw wrong(REGION + " names no region of AWS; for another server, set " + ENDPOINT);
        }
    }

    /** The object's key in the bucket. Keys also come from manifests, and some servers resolve {@code ..} in them. */
    String object(String key) throws StoreException {
        if (!isPlain(key)) {
            throw new StoreException(Kind.DAMAGED, "the key '" + key + "' names no object in " + url(""));
        }
        return prefix + key;
    }

    /** How the keys in a folder begin. */
    String folder(String folder) throws StoreException {
        return folder.isEmpty() ? prefix : object(folder) + "/";
    }

    String url(String key) {
        return "s3://" + bucket + "/" + prefix + key;
    }

    private static boolean isPlain(String path) {
        return Stream.of(path.split("/", -1))
                .noneMatch(part -> part.isEmpty() || part.equals(".") || part.equals(".."));
    }

    static Optional<String> text(BrokerSettings settings, String name) {
        return settings.findString(name).map(String::strip).filter(value -> !value.isEmpty());
    }

    static StoreException wrong(String message) {
        return new StoreException(Kind.REFUSED, message);
    }
}
