package io.ottla.protocol.api.security;

import io.ottla.actors.access.Access;
import io.ottla.actors.access.Caller;
import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.metadata.security.SecurityEvent;
import io.ottla.actors.metadata.security.SecurityImage;
import io.ottla.actors.metadata.security.Token;
import io.ottla.limits.logging.AuditLog;
import io.ottla.limits.logging.AuditLog.Change;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.RequestContext;
import java.security.MessageDigest;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/** The delegation token operations of one request (KIP-48, KIP-373). A failed check throws an {@link ApiException}. */
final class DelegationTokens {
    /** The timestamp in a response with an error. */
    static final long NO_TIME = -1;

    /** Responses name the requester from this version on. */
    static final int REQUESTER_SINCE = 3;

    private static final int MAX_PRINCIPAL_CHARACTERS = 2048;
    private static final int MAX_RENEWERS = 32;

    private final Broker broker;
    private final Access access;
    private final RequestContext context;
    private final String principal;
    private final String secretKey;

    /** Throws unless tokens are enabled and the caller has authenticated by other means than a token. */
    DelegationTokens(Broker broker, Access access, RequestContext context) {
        Caller caller = access.caller();
        if (caller.principal().tokenAuthenticated()
                || caller.protocol() == SecurityProtocol.PLAINTEXT
                || caller.principal().equals(KafkaPrincipal.ANONYMOUS)) {
            throw Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED.exception();
        }
        this.broker = broker;
        this.access = access;
        this.context = context;
        this.principal = caller.principal().toString();
        this.secretKey = broker.settings()
                .get()
                .findSecret("delegation.token.secret.key")
                .orElseThrow(() -> Errors.DELEGATION_TOKEN_AUTH_DISABLED.exception());
    }

    /** Issues a token. A lifetime that is not positive means the longest allowed. */
    CompletionStage<Token> create(String owner, List<String> renewers, long lifetimeMs) {
        if (!owner.equals(principal)
                && !access.allows(Operation.CREATE_TOKENS, new Resource(Resource.Type.USER, owner))) {
            throw Errors.DELEGATION_TOKEN_AUTHORIZATION_FAILED.exception();
        }
        // An owner of another type could be a node, whose identity no client may obtain.
        if (!isUser(owner) || !renewers.stream().allMatch(DelegationTokens::isUser)) {
            throw Errors.INVALID_PRINCIPAL_TYPE.exception();
        }
        SecurityRequests.require(renewers.size() <= MAX_RENEWERS, "A token has at most " + MAX_RENEWERS + " renewers.");
        SecurityRequests.require(
                owner.length() + renewers.stream().mapToLong(String::length).sum() <= MAX_PRINCIPAL_CHARACTERS,
                "The names of the owner and the renewers are too long.");
        long nowMs = broker.clock().millis();
        long maxMs = after(nowMs, limited(lifetimeMs, "delegation.token.max.lifetime.ms"), Long.MAX_VALUE);
        long expiryMs = after(nowMs, renewalMs(NO_TIME), maxMs);
        Token token = new Token(Uuid.randomUuid().toString(), owner, principal, renewers, nowMs, expiryMs, maxMs);
        return commit(
                        new SecurityEvent.TokenChanged(token.id(), Optional.of(token)),
                        change("CreateToken", token).with("renewers", renewers).with("expiry.ms", expiryMs))
                .thenApply(done -> token);
    }

    /** Renews a token and completes with its new expiry time. A period that is not positive means the longest allowed. */
    CompletionStage<Long> renew(byte[] hmac, long periodMs) {
        return expireIn(hmac, renewalMs(periodMs));
    }

    /** Lets a token expire after this period and completes with that time. A negative period removes it at once. */
    CompletionStage<Long> expireIn(byte[] hmac, long periodMs) {
        return SecurityRequests.latest(broker).thenCompose(security -> {
            Token token = changeable(security, hmac, periodMs < 0);
            long nowMs = broker.clock().millis();
            if (periodMs < 0) {
                return commit(
                                new SecurityEvent.TokenChanged(token.id(), Optional.empty()),
                                change("DeleteToken", token))
                        .thenApply(done -> nowMs);
            }
            if (token.expiredAt(nowMs)) {
                throw Errors.DELEGATION_TOKEN_EXPIRED.exception();
            }
            long expiryMs = after(nowMs, periodMs, token.maxMs());
            return commit(
                            new SecurityEvent.TokenRenewed(token.id(), expiryMs),
                            change("ChangeToken", token).with("expiry.ms", expiryMs))
                    .thenApply(done -> expiryMs);
        });
    }

    /** The tokens that the caller may describe, oldest first. */
    Stream<Token> visible() {
        return broker.metadata().image().security().tokens().values().stream()
                .filter(token -> token.managedBy(principal)
                        || access.allowsAsAlternative(
                                Operation.DESCRIBE, new Resource(Resource.Type.DELEGATION_TOKEN, token.id()))
                        || access.allowsAsAlternative(
                                Operation.DESCRIBE_TOKENS, new Resource(Resource.Type.USER, token.owner())))
                .sorted(Comparator.comparingLong(Token::issueMs));
    }

    byte[] hmac(Token token) {
        return token.hmac(secretKey);
    }

    private Token changeable(SecurityImage security, byte[] hmac, boolean removing) {
        Token token = security.tokens().values().stream()
                .filter(candidate -> MessageDigest.isEqual(hmac(candidate), hmac))
                .findAny()
                .orElseThrow(() -> Errors.DELEGATION_TOKEN_NOT_FOUND.exception());
        if (!token.owner().equals(principal)
                && !token.renewers().contains(principal)
                && !(removing && isAdministrator())) {
            throw Errors.DELEGATION_TOKEN_OWNER_MISMATCH.exception();
        }
        return token;
    }

    private static Change change(String action, Token token) {
        return new Change(action, token.id()).with("owner", token.owner());
    }

    /** A request names its token only by the HMAC, which is a secret. So the audit log is written here. */
    private CompletionStage<Void> commit(SecurityEvent event, Change change) {
        return SecurityRequests.commit(broker, event)
                .whenComplete((done, failure) -> AuditLog.answered(
                        context.author(broker),
                        failure == null ? Errors.NONE : Errors.forException(failure),
                        () -> change));
    }

    private boolean isAdministrator() {
        return broker.authorizer().acls().isPresent() && access.allows(Operation.ALTER, Resource.CLUSTER);
    }

    private long renewalMs(long wantedMs) {
        return limited(wantedMs, "delegation.token.expiry.time.ms");
    }

    private long limited(long wantedMs, String setting) {
        long limitMs = broker.settings().get().getLong(setting);
        return wantedMs > 0 ? Math.min(wantedMs, limitMs) : limitMs;
    }

    /** The end of a period, but at most {@code latestMs}; it does not overflow. */
    private static long after(long nowMs, long periodMs, long latestMs) {
        return nowMs + Math.min(periodMs, latestMs - nowMs);
    }

    private static boolean isUser(String name) {
        return name.startsWith(KafkaPrincipal.USER_TYPE + ":");
    }
}
