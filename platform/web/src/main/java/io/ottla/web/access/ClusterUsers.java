package io.ottla.web.access;

import io.ottla.web.endpoint.Rights;
import java.security.cert.X509Certificate;
import java.util.Optional;

/** The users and ACLs of the cluster, as the HTTP port needs them. Only {@link #checkPassword} takes long. */
public interface ClusterUsers extends Rights.Authority {
    /** Whether anonymous callers are refused. */
    boolean requiresLogin();

    /** Whether callers need a trusted certificate, whatever other credentials they have. */
    boolean requiresCertificate();

    /** Whether passwords are checked. If not, they are ignored. */
    boolean acceptsPasswords();

    /** Whether signed tokens are checked. */
    boolean acceptsTokens();

    /** Whether the keys that verify signed tokens are loaded. */
    boolean hasTokenKeys();

    /** Whether the password is known to be the user's without a key derivation. */
    boolean knowsPassword(String user, String password);

    /** Checks a password. Takes milliseconds. */
    LoginResult checkPassword(String user, String password);

    /** Checks a signed token. */
    LoginResult checkToken(String token);

    /** The user of a verified client certificate, if a certificate alone is a login. */
    Optional<String> certificateUser(X509Certificate certificate);
}
