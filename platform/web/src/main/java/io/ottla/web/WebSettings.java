package io.ottla.web;

import static org.apache.kafka.common.config.ConfigDef.Importance.MEDIUM;
import static org.apache.kafka.common.config.ConfigDef.Type.BOOLEAN;
import static org.apache.kafka.common.config.ConfigDef.Type.LIST;
import static org.apache.kafka.common.config.ConfigDef.Type.PASSWORD;
import static org.apache.kafka.common.config.ConfigDef.Type.STRING;

import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.ValidString;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/** The settings of the HTTP port. */
public final class WebSettings {
    private WebSettings() {}

    /** The settings, without their prefix. */
    public static ConfigDef definition() {
        return new ConfigDef()
                .define(
                        "listener",
                        STRING,
                        null,
                        MEDIUM,
                        "Where the HTTP port listens, as HOST:PORT. `--http` overrides it.")
                .define(
                        "advertised.url",
                        STRING,
                        null,
                        ConfigDef.LambdaValidator.with(WebSettings::requireUrl, () -> "URL"),
                        MEDIUM,
                        "The URL at which the other nodes reach this node's HTTP port, not that of a load"
                                + " balancer. By default the listener's address. For a wildcard listener the host is"
                                + " that of the cluster port, or with TLS the advertised host.")
                .define(
                        "conventional-ports",
                        BOOLEAN,
                        false,
                        MEDIUM,
                        "Also listen on 8081 and 8082, where clients expect a schema registry and a REST"
                                + " proxy, and on 8083 if Connect is set up. All ports serve the same.")
                .define(
                        "basic.users.file",
                        STRING,
                        null,
                        MEDIUM,
                        "A file with a line `name: password` for each user. A password may be `sha256:`"
                                + " and its hash. These users count besides the cluster's.")
                .define(
                        "bearer.tokens.file",
                        STRING,
                        null,
                        MEDIUM,
                        "A file with a line `name: token` for each bearer token. A token may be `sha256:`"
                                + " and its hash.")
                .define(
                        "bearer.jwks.url",
                        STRING,
                        null,
                        MEDIUM,
                        "The JSON Web Key Set that verifies signed tokens (JWT): file:, https: or http:.")
                .define(
                        "bearer.jwt.issuer",
                        STRING,
                        null,
                        MEDIUM,
                        "The `iss` that a signed token must have. `bearer.jwks.url` needs it.")
                .define(
                        "bearer.jwt.audience",
                        STRING,
                        null,
                        MEDIUM,
                        "The `aud` that a signed token must have. `bearer.jwks.url` needs it.")
                .define(
                        "bearer.jwt.required.scopes",
                        LIST,
                        "",
                        MEDIUM,
                        "The scopes that a signed token must have in `scope` or `scp`.")
                .define(
                        "bearer.allow.unverified.issuer",
                        BOOLEAN,
                        false,
                        MEDIUM,
                        "Lets the node start without `bearer.jwt.issuer`. Tokens of any issuer then log in.")
                .define(
                        "bearer.allow.unverified.audience",
                        BOOLEAN,
                        false,
                        MEDIUM,
                        "Lets the node start without `bearer.jwt.audience`. Tokens for any audience then log in.")
                .define(
                        "bearer.jwks.ssl.truststore.location",
                        STRING,
                        null,
                        MEDIUM,
                        "The authorities of an https: `bearer.jwks.url`, as PEM, PKCS12 or JKS; by default the JVM's.")
                .define(
                        "bearer.jwks.ssl.truststore.password",
                        PASSWORD,
                        null,
                        MEDIUM,
                        "That truststore's password; not for PEM.")
                .define(
                        "bearer.jwks.ssl.keystore.location",
                        STRING,
                        null,
                        MEDIUM,
                        "The client certificate and its key, for an issuer that asks for one.")
                .define(
                        "bearer.jwks.ssl.keystore.password",
                        PASSWORD,
                        null,
                        MEDIUM,
                        "That keystore's password; not for PEM.")
                .define("bearer.jwks.ssl.key.password", PASSWORD, null, MEDIUM, "That private key's password.")
                .define(
                        "oidc.client.id",
                        STRING,
                        null,
                        MEDIUM,
                        "The console's client id at `bearer.jwt.issuer`. With it the console offers to sign in there.")
                .define("oidc.client.secret", PASSWORD, null, MEDIUM, "That client's secret; none for a public client.")
                .define("oidc.scopes", LIST, "", MEDIUM, "The scopes that the console asks for besides `openid`.")
                .define(
                        "cors.origins",
                        LIST,
                        "",
                        MEDIUM,
                        "Sites whose pages may call the port, such as `https://console.example.com`; `*`" + " for all.")
                .define(
                        "hosts",
                        LIST,
                        "",
                        MEDIUM,
                        "Host names by which browsers may call a port without authentication, besides IP"
                                + " addresses, `localhost` and the advertised hosts. Other names get 421. Programs"
                                + " may use any name.")
                .define(
                        "ssl.keystore.location",
                        STRING,
                        null,
                        MEDIUM,
                        "The port's certificate and private key. With it the port speaks only TLS.")
                .define(
                        "ssl.listener",
                        STRING,
                        null,
                        MEDIUM,
                        "The Kafka listener whose TLS settings the port uses if it has no keystore; by default"
                                + " the first with TLS. `none` for plain HTTP.")
                .define("ssl.keystore.type", STRING, "JKS", MEDIUM, "JKS, PKCS12 or PEM.")
                .define("ssl.keystore.password", PASSWORD, null, MEDIUM, "The keystore's password; not for PEM.")
                .define("ssl.key.password", PASSWORD, null, MEDIUM, "The private key's password.")
                .define(
                        "ssl.truststore.location",
                        STRING,
                        null,
                        MEDIUM,
                        "The trusted certificates of callers and of the other nodes.")
                .define("ssl.truststore.type", STRING, "JKS", MEDIUM, "JKS, PKCS12 or PEM.")
                .define("ssl.truststore.password", PASSWORD, null, MEDIUM, "The truststore's password; not for PEM.")
                .define(
                        "ssl.client.auth",
                        STRING,
                        "none",
                        ValidString.in("required", "requested", "none"),
                        MEDIUM,
                        "Whether callers must show a certificate.");
    }

    private static void requireUrl(String name, @Nullable Object value) {
        if (value != null && !value.toString().matches("https?://([\\w.-]+|\\[[\\p{XDigit}:.]+])(:\\d{1,5})?/?")) {
            throw new ConfigException(name, value, "write it as http://HOST:PORT or https://HOST:PORT");
        }
    }
}
