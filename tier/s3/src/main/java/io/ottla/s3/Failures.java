package io.ottla.s3;

import static io.ottla.s3.S3Settings.ACCESS_KEY;
import static io.ottla.s3.S3Settings.CA_FILE;
import static io.ottla.s3.S3Settings.CREDENTIALS;
import static io.ottla.s3.S3Settings.ENDPOINT;
import static io.ottla.s3.S3Settings.PATH_STYLE;
import static io.ottla.s3.S3Settings.REGION;
import static io.ottla.s3.S3Settings.SECRET_KEY;
import static io.ottla.s3.S3Settings.TIMEOUT;
import static io.ottla.s3.S3Settings.URL;

import io.ottla.tier.store.StoreException;
import io.ottla.tier.store.StoreException.Kind;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.xml.stream.XMLStreamException;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.http.SdkHttpResponse;

/** Says why a request has failed. Of a server's answer it repeats only the status, the error code and the region. */
final class Failures {
    private final S3Settings where;
    private final String what;
    private final String key;
    private final boolean writes;

    /** For a request that does {@code verb} to this key. */
    Failures(S3Settings where, String verb, String key) {
        this.where = where;
        this.what = "cannot " + verb + " " + where.url(key) + ": ";
        this.key = key;
        this.writes = verb.equals("write");
    }

    StoreException of(Exchanges.Exchange exchange, Exception failure) {
        SdkHttpResponse answer = exchange.answer();
        StoreException explained;
        if (exchange.isLate()) {
            explained = StoreException.timeout(what + where.endpoint() + " was silent for longer than "
                    + where.timeout().toMillis() + " ms; check " + TIMEOUT);
        } else if (Thread.currentThread().isInterrupted()) {
            explained = because(Kind.UNAVAILABLE, "the thread was interrupted");
        } else if (answer == null) {
            explained = exchange.wasSent() ? ofConnection(failure) : notSent(failure);
        } else if (!answer.isSuccessful()) {
            explained = ofError(answer, codeOf(failure));
        } else if (!Exchanges.isWebPage(answer) && causedBy(failure, IOException.class)) {
            explained = cutOff();
        } else {
            explained = notS3();
        }
        return explained.causedBy(failure);
    }

    private StoreException notSent(Exception failure) {
        Optional<Throwable> ofRole =
                causes(failure).filter(ChosenRole.Unavailable.class::isInstance).findFirst();
        if (ofRole.isPresent()) {
            return because(Kind.UNAVAILABLE, String.valueOf(ofRole.get().getMessage()));
        }
        return String.valueOf(failure.getMessage()).contains("credentials")
                ? because(Kind.REFUSED, "the AWS SDK has found no credentials; check " + CREDENTIALS)
                : because(Kind.REFUSED, "the AWS SDK refuses the address; check " + URL + " and " + ENDPOINT);
    }

    private StoreException ofConnection(Exception failure) {
        if (causedBy(failure, SSLPeerUnverifiedException.class)
                || mentions(failure, "No subject alternative")
                || mentions(failure, "No name matching")) {
            return ofServer(Kind.REFUSED, "has a certificate for another host", ENDPOINT + " and " + PATH_STYLE);
        }
        if (causedBy(failure, CertificateException.class)) {
            return ofServer(Kind.REFUSED, "has a certificate that is not trusted or has expired", CA_FILE);
        }
        if (mentions(failure, "nrecognized SSL message")) {
            return ofServer(Kind.REFUSED, "does not speak TLS", ENDPOINT);
        }
        if (causedBy(failure, UnknownHostException.class)) {
            String settings = ENDPOINT + ", " + REGION + " and " + PATH_STYLE;
            return ofServer(Kind.UNAVAILABLE, "has a host name that is not known", settings);
        }
        if (causedBy(failure, ConnectException.class)
                || causedBy(failure, NoRouteToHostException.class)
                || causedBy(failure, SocketTimeoutException.class)) {
            return ofServer(Kind.UNAVAILABLE, "is unreachable", ENDPOINT);
        }
        return ofServer(Kind.UNAVAILABLE, "ended the connection without an answer", ENDPOINT);
    }

    private StoreException ofError(SdkHttpResponse answer, String code) {
        int status = answer.statusCode();
        String said = " (" + (status + " " + code).strip() + ")";
        if (status == 503 || status == 429 || code.equals("SlowDown") || code.endsWith("ThrottlingException")) {
            return because(Kind.THROTTLED, where.endpoint() + " asks for fewer requests" + said);
        }
        if (status == 416) {
            return tooShort();
        }
        Optional<String> region = answer.firstMatchingHeader("x-amz-bucket-region")
                .filter(name -> isWord(name) && !name.equals(where.region()));
        return switch (code) {
            case "NoSuchKey" -> new StoreException(Kind.MISSING, where.url(key) + " does not exist");
            case "NoSuchBucket", "InvalidBucketName" -> ofServer(Kind.REFUSED, "has no bucket " + where.bucket(), URL);
            case "InvalidAccessKeyId" -> ofServer(Kind.REFUSED, "does not know the access key", ACCESS_KEY);
            case "SignatureDoesNotMatch" -> ofServer(Kind.REFUSED, "refuses the signature", SECRET_KEY);
            case "ExpiredToken", "InvalidToken" -> ofServer(Kind.REFUSED, "refuses the session token", CREDENTIALS);
            case "RequestTimeTooSkewed" -> ofServer(Kind.REFUSED, "has another time than this node", "the clocks");
            case "AuthorizationHeaderMalformed",
                    "PermanentRedirect",
                    "InvalidRegion",
                    "IllegalLocationConstraintException" ->
                ofServer(
                        Kind.REFUSED,
                        "has the bucket in " + region.orElse("another region") + ", not in " + where.region(),
                        REGION);
            case "InvalidStorageClass" -> ofServer(Kind.REFUSED, "refuses the storage class", PutOptions.STORAGE_CLASS);
            case "InvalidObjectState" ->
                ofServer(Kind.REFUSED, "has archived the object", "the bucket's lifecycle rules");
            case "BadDigest", "XAmzContentSHA256Mismatch" ->
                because(Kind.DAMAGED, where.endpoint() + " has received other bytes than were sent" + said);
            case "RequestTimeout" -> StoreException.timeout(what + where.endpoint() + " has failed" + said);
            case "IncompleteBody", "OperationAborted", "TemporaryRedirect" -> failing(said);
            default -> ofOtherError(status, code, said);
        };
    }

    private StoreException ofOtherError(int status, String code, String said) {
        if ((status >= 500 && status != 501) || status == 408) {
            return failing(said);
        }
        if (code.isEmpty()) {
            return ofServer(Kind.REFUSED, "does not answer like an S3 server" + said, ENDPOINT);
        }
        String encryption = PutOptions.SSE + " and " + PutOptions.KMS_KEY;
        if (code.regionMatches(true, 0, "kms", 0, 3)) {
            return ofServer(Kind.REFUSED, "cannot use the KMS key" + said, encryption);
        }
        // A bucket's policy may demand an encryption that the settings lack.
        String ofWrites = writes ? ", and " + encryption : "";
        return status == 401 || status == 403
                ? ofServer(Kind.REFUSED, "denies access" + said, ACCESS_KEY + " and its permissions" + ofWrites)
                : ofServer(Kind.REFUSED, "refuses the request" + said, URL + " and " + ENDPOINT + ofWrites);
    }

    private StoreException failing(String said) {
        return because(Kind.UNAVAILABLE, where.endpoint() + " has failed" + said);
    }

    StoreException notS3() {
        return ofServer(Kind.REFUSED, "does not answer like an S3 server", ENDPOINT);
    }

    /** The object itself may be intact, so this is no damage. */
    StoreException cutOff() {
        return because(Kind.UNAVAILABLE, "the answer of " + where.endpoint() + " was cut off");
    }

    StoreException tooShort() {
        return because(Kind.DAMAGED, "the object ends before the wanted range does");
    }

    StoreException ofServer(Kind kind, String fact, String toCheck) {
        return because(kind, where.endpoint() + " " + fact + "; check " + toCheck);
    }

    StoreException because(Kind kind, String why) {
        return new StoreException(kind, what + why);
    }

    private static String codeOf(Exception failure) {
        String code = failure instanceof AwsServiceException error && error.awsErrorDetails() != null
                ? error.awsErrorDetails().errorCode()
                : null;
        return code != null && isWord(code) ? code : "";
    }

    private static boolean isWord(String text) {
        return text.matches("[\\w.:-]{1,64}");
    }

    private static boolean causedBy(Throwable failure, Class<? extends Throwable> type) {
        return causes(failure).anyMatch(type::isInstance);
    }

    private static boolean mentions(Throwable failure, String text) {
        return causes(failure)
                .anyMatch(cause -> String.valueOf(cause.getMessage()).contains(text));
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Failures::causeOf).limit(20);
    }

    private static @Nullable Throwable causeOf(Throwable failure) {
        return failure instanceof XMLStreamException ofXml ? ofXml.getNestedException() : failure.getCause();
    }
}
