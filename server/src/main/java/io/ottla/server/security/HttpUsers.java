package io.ottla.server.security;

import io.ottla.actors.access.Authorizers;
import io.ottla.actors.access.Caller;
import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.Listener;
import io.ottla.keys.Identity;
import io.ottla.protocol.Broker;
import io.ottla.protocol.net.PortSecurity;
import io.ottla.protocol.sasl.BearerTokens;
import io.ottla.protocol.sasl.Credentials;
import io.ottla.protocol.sasl.Login;
import io.ottla.protocol.sasl.LoginFailure;
import io.ottla.protocol.sasl.PasswordLogin;
import io.ottla.protocol.sasl.ScramPasswords;
import io.ottla.web.access.ClusterUsers;
import io.ottla.web.access.LoginResult;
import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.Rights;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.SslClientAuth;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;

/** Gives the HTTP port the users, token keys and authorizer of the Kafka listeners. Thread-safe. */
public final class HttpUsers implements ClusterUsers {
    private final Broker broker;
    private final PortSecurity security;
    private final Optional<Listener> tls;
    private final boolean requiresLogin;
    private final boolean acceptsPasswords;
    private final boolean acceptsCertificates;
    private final SslPrincipalMapper names;
    private final ScramPasswords scram;

    HttpUsers(Broker broker, BrokerSettings settings, PortSecurity security) {
        this.tls = HttpTls.listener(settings);
        this.broker = broker;
        this.security = security;
        this.requiresLogin = HttpAccess.authenticates(settings);
        this.acceptsPasswords = Exposure.anyListenerAuthenticates(settings) || Authorizers.enforcesAcls(settings);
        // On a SASL_SSL listener a certificate is no login, so it is none here.
        this.acceptsCertificates =
                tls.map(listener -> listener.protocol() == SecurityProtocol.SSL).orElse(true);
        this.names = SslPrincipalMapper.fromRules(tls.map(listener -> settings.forListener(listener.name()))
                .orElse(settings)
                .getString("ssl.principal.mapping.rules"));
        this.scram = new ScramPasswords(Credentials.of(broker));
    }

    /** The principal of an HTTP caller. Its type is always User, so no caller can be a node. */
    public static KafkaPrincipal principal(Identity caller) {
        return new KafkaPrincipal(KafkaPrincipal.USER_TYPE, caller.name());
    }

    @Override
    public boolean requiresLogin() {
        return requiresLogin;
    }

    @Override
    public boolean acceptsPasswords() {
        return acceptsPasswords;
    }

    @Override
    public boolean acceptsTokens() {
        return security.bearer().isPresent();
    }

    @Override
    public boolean hasTokenKeys() {
        return security.bearer().filter(BearerTokens::hasKeys).isPresent();
    }

    @Override
    public boolean requiresCertificate() {
        return tls.flatMap(listener -> security.tls(listener.name()))
                .filter(current -> current.clientAuth() == SslClientAuth.REQUIRED)
                .isPresent();
    }

    @Override
    public boolean knowsPassword(String user, String password) {
        return jaas(user)
                        .filter(users -> check(users, user, password).user().isPresent())
                        .isPresent()
                || scram.remembers(user, password);
    }

    /** The cluster's users come first, so every wrong password costs the same derivations. */
    @Override
    public LoginResult checkPassword(String user, String password) {
        LoginResult verdict = check(scram, user, password);
        return verdict.user().isPresent()
                ? verdict
                : jaas(user).map(users -> check(users, user, password)).orElse(verdict);
    }

    @Override
    public LoginResult checkToken(String token) {
        try {
            Login login = security.bearer().orElseThrow().verify(token);
            return LoginResult.of(Identity.ofUser(login.principal().getName(), login.groups()));
        } catch (LoginFailure failure) {
            return refused(failure);
        }
    }

    @Override
    public Optional<String> certificateUser(X509Certificate certificate) {
        try {
            return acceptsCertificates
                    ? Optional.of(
                            names.getName(certificate.getSubjectX500Principal().getName()))
                    : Optional.empty();
        } catch (IOException noMatchingRule) {
            return Optional.empty();
        }
    }

    @Override
    public boolean allows(Rights rights, AclOperation operation, AclResource resource, boolean audited) {
        Identity user = Identity.parse(rights.principal());
        Caller caller =
                new Caller(principal(user), rights.address(), "HTTP", SecurityProtocol.PLAINTEXT, user.groups());
        Operation wanted = Operation.valueOf(operation.name());
        Resource target = new Resource(Resource.Type.valueOf(resource.type().name()), resource.name());
        return audited
                ? broker.authorizer().allowsAudited(caller, wanted, target, rights.api())
                : broker.authorizer().allows(caller, wanted, target);
    }

    @Override
    public boolean enforcesAcls() {
        return broker.authorizer().acls().isPresent();
    }

    /** The JAAS users of the first listener with PLAIN that has this one. */
    private Optional<PasswordLogin> jaas(String user) {
        return security.passwords().stream()
                .filter(plain -> !(plain instanceof ScramPasswords) && plain.knows(user))
                .findFirst();
    }

    private static LoginResult check(PasswordLogin users, String user, String password) {
        try {
            users.check(user, password, Optional.empty());
            return LoginResult.of(user);
        } catch (LoginFailure failure) {
            return refused(failure);
        }
    }

    private static LoginResult refused(LoginFailure failure) {
        return LoginResult.refused(String.valueOf(failure.getMessage()));
    }
}
