package io.ottla.protocol.sasl;

import com.sun.security.auth.module.Krb5LoginModule;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.keys.KerberosFiles;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import javax.security.auth.Subject;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.kerberos.KeyTab;
import javax.security.auth.login.LoginException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Kerberos principal of a listener and its keytab, from the options of a Krb5LoginModule. Accepting a client's ticket
 * takes only these keys, so a listener holds no ticket and does not depend on the KDC. The JDK reads the keytab again when it has changed.
 */
record ServiceKeytab(KerberosPrincipal principal, Path file) {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceKeytab.class);
    private static final String MODULE = "com.sun.security.auth.module.Krb5LoginModule";
    private static final String EXAMPLE = "useKeyTab=true storeKey=true keyTab=\"FILE\" principal=\"kafka/HOST@REALM\"";
    private static final String SERVICE_NAME = "sasl.kerberos.service.name";

    private static final long KDC_TIMEOUT_MS = 3_000;
    /** The JDK does not export its Kerberos exception. Its messages end with the codes of RFC 4120, 7.5.9. */
    private static final Pattern KEY_REFUSED = Pattern.compile("\\((6|24|31)\\)|Checksum failed");

    /**
     * Reads and checks the listener's entry. Blocks, for up to 3 s on the KDC.
     *
     * @param inUse is not checked again, so that a keytab that has gone bad blocks no other change of the listener
     * @throws IllegalArgumentException with the cause and the way out
     */
    static ServiceKeytab load(ListenerJaas jaas, BrokerSettings settings, Optional<ServiceKeytab> inUse) {
        Map<String, ?> options = jaas.entriesOf(MODULE, EXAMPLE).stream()
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(jaas.source() + " has no Kerberos entry, which GSSAPI needs; add "
                                + MODULE + " required " + EXAMPLE + "; or remove GSSAPI from sasl.enabled.mechanisms"))
                .getOptions();
        if (!(options.get("keyTab") instanceof String file && options.get("principal") instanceof String name)) {
            throw new IllegalArgumentException(
                    jaas.source() + " names no keyTab or no principal for Kerberos; write " + EXAMPLE);
        }
        ServiceKeytab keytab = new ServiceKeytab(parse(name), KerberosFiles.keytab(file));
        Optional.ofNullable(options.get("serviceName"))
                .ifPresent(given -> keytab.requireService("serviceName", given.toString()));
        settings.findString(SERVICE_NAME)
                .filter(given -> !given.isEmpty())
                .ifPresent(given -> keytab.requireService(SERVICE_NAME, given));
        if (inUse.equals(Optional.of(keytab))) {
            return keytab;
        }
        keytab.fault().ifPresent(fault -> {
            throw new IllegalArgumentException(fault);
        });
        if (!"false".equalsIgnoreCase(String.valueOf(options.get("isInitiator")))) {
            keytab.askKdc();
        }
        return keytab;
    }

    /** The first part of the principal, which clients give as their {@code sasl.kerberos.service.name}. */
    String service() {
        return principal.getName().split("[/@]")[0];
    }

    /** Why the file cannot accept tickets now, if it cannot. Blocks. */
    Optional<String> fault() {
        return KerberosFiles.keytabFault(file, principal, principal.getName())
                .map(fault -> "the Kerberos keytab " + file + " " + fault);
    }

    /** The credentials for the JDK's GSS-API. */
    Subject subject() {
        return new Subject(true, Set.of(principal), Set.of(), Set.of(KeyTab.getInstance(principal, file.toFile())));
    }

    private static KerberosPrincipal parse(String name) {
        if (!name.matches("[^/@]+/[^/@]+(@[^/@]+)?")) {
            throw new IllegalArgumentException(
                    "the Kerberos principal " + name + " is not that of a service; write SERVICE/HOST@REALM");
        }
        try {
            return new KerberosPrincipal(name);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "the Kerberos principal " + name + " is unusable (" + e.getMessage() + "); "
                            + KerberosFiles.configFault().orElse("write SERVICE/HOST@REALM, and check krb5.conf"),
                    e);
        }
    }

    private void requireService(String setting, String given) {
        if (!given.equals(service())) {
            throw new IllegalArgumentException(setting + " is " + given + ", but the Kerberos principal " + principal
                    + " is of the service " + service() + "; make them equal");
        }
    }

    /** Only the KDC knows whether the keys are current. One that does not answer must not keep a node from starting. */
    private void askKdc() {
        FutureTask<Optional<String>> login = new FutureTask<>(this::loginFailure);
        Thread thread = new Thread(login, "kerberos-keytab-check");
        thread.setDaemon(true);
        thread.start();
        Optional<String> failure;
        try {
            failure = login.get(KDC_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            failure = Optional.of("no answer within " + KDC_TIMEOUT_MS + " ms");
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return;
        }
        if (failure.filter(KEY_REFUSED.asPredicate()).isPresent()) {
            throw new IllegalArgumentException(
                    "the KDC refuses the key of " + principal + " in the Kerberos keytab " + file + " (" + failure.get()
                            + "); export it again, or set isInitiator=false if the principal cannot log in");
        }
        failure.ifPresent(reason -> LOG.warn(
                "The KDC has not confirmed the keytab {} ({}); it is used as it is",
                file,
                KerberosFiles.configFault().orElse(reason)));
    }

    private Optional<String> loginFailure() {
        Krb5LoginModule module = new Krb5LoginModule();
        module.initialize(
                new Subject(),
                null,
                new HashMap<String, Object>(),
                Map.of(
                        "useKeyTab",
                        "true",
                        "doNotPrompt",
                        "true",
                        "keyTab",
                        file.toString(),
                        "principal",
                        principal.getName()));
        try {
            module.login();
            return Optional.empty();
        } catch (LoginException e) {
            return Optional.of(String.valueOf(e.getMessage()).strip());
        }
    }
}
