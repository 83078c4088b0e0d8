package io.ottla.server.cli.command;

import io.ottla.actors.metadata.security.UserRules;
import io.ottla.server.options.SecureDefaults;
import io.ottla.web.Futures;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.IllegalSaslStateException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;

/** Turns an exception into one line with the cause and, if known, the remedy. */
public final class FailureMessages {
    public static final String LOGIN_ADVICE = "give valid credentials with --login USER or --client-config FILE";
    public static final String TRUST_ADVICE =
            "give the CA's certificate with --tls-ca FILE, or use --client-config FILE";

    private FailureMessages() {}

    /** Nothing listens at the address. */
    public static String noBroker(String bootstrap) {
        return "no broker at " + bootstrap + ": is it running? Start one with '" + Launcher.name()
                + " dev', or name another with --bootstrap HOST:PORT";
    }

    /** The line for a failure of a client, a file or the command itself. */
    public static String of(Throwable failure) {
        Throwable cause = cause(failure);
        if (cause instanceof CommandFailure || cause instanceof UsageError) {
            return String.valueOf(cause.getMessage());
        }
        if (cause instanceof NoSuchFileException e) {
            return e.getFile() + " does not exist";
        }
        if (cause instanceof AccessDeniedException e) {
            return e.getFile() + ": permission denied";
        }
        if (cause instanceof FileAlreadyExistsException e) {
            return e.getFile() + " already exists";
        }
        if (cause instanceof InvalidPathException e) {
            return e.getInput() + " is not a valid file name in this locale: " + Utf8Arguments.ADVICE;
        }
        if (cause instanceof TimeoutException) {
            return "the broker did not answer in time (" + oneLine(cause) + "); see its log, or try again";
        }
        if (cause instanceof ConfigException) {
            return "invalid client setting: " + oneLine(cause);
        }
        return ofSecurity(cause).orElseGet(() -> oneLine(cause));
    }

    private static Optional<String> ofSecurity(Throwable cause) {
        if (cause instanceof SslAuthenticationException) {
            String reason = oneLine(Objects.requireNonNullElse(cause.getCause(), cause));
            return Optional.of("the TLS handshake failed (" + reason + "); " + adviceOnTls(reason));
        }
        if (cause instanceof UnsupportedSaslMechanismException || cause instanceof IllegalSaslStateException) {
            return Optional.of("the listener does not accept this kind of login (" + oneLine(cause)
                    + "); omit the login, or set sasl.mechanism in --client-config FILE");
        }
        if (cause instanceof AuthenticationException) {
            return Optional.of("authentication failed (" + oneLine(cause) + "); " + LOGIN_ADVICE);
        }
        if (cause instanceof AuthorizationException && oneLine(cause).startsWith(UserRules.WITHOUT_ACLS)) {
            return Optional.of("access denied (" + oneLine(cause) + ")");
        }
        if (cause instanceof AuthorizationException) {
            return Optional.of("access denied (" + oneLine(cause) + "); an administrator can grant it with '"
                    + Launcher.name() + " acl add'");
        }
        if (cause instanceof SecurityDisabledException) {
            return Optional.of(
                    "ACLs are switched off; start the nodes with authorizer.class.name=" + SecureDefaults.AUTHORIZER);
        }
        return Optional.empty();
    }

    /** The remedy for a failed handshake with this reason, which the JDK has worded. */
    public static String adviceOnTls(String reason) {
        return reason.contains("No subject alternative") || reason.contains("No name matching")
                ? "the node's certificate lacks this name: use one that it has, or add it (ottla.ssl.hosts with --secure)"
                : TRUST_ADVICE;
    }

    /** What lies under the wrappers that futures and client constructors add. */
    static Throwable cause(Throwable failure) {
        Throwable outer = Futures.unwrap(failure);
        Throwable inner = outer.getCause();
        return inner != null && outer.getClass() == KafkaException.class ? cause(inner) : outer;
    }

    private static String oneLine(Throwable failure) {
        String message = failure.getMessage();
        String text = message == null || message.isBlank() ? failure.getClass().getSimpleName() : message;
        return text.strip().replaceAll("\\s*\\R\\s*", "; ");
    }
}
