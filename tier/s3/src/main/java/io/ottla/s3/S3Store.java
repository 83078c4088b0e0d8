package io.ottla.s3;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.tier.store.Content;
import io.ottla.tier.store.ObjectStore;
import io.ottla.tier.store.StoreException;
import io.ottla.tier.store.StoreException.Kind;
import io.ottla.tier.store.StoredObject;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.DeleteObjectRequest;
import software.amazon.awssdk.services.s3.model.DeleteObjectsRequest;
import software.amazon.awssdk.services.s3.model.DeletedObject;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;

/**
 * A store in an S3 bucket. Each request is made once, and ends when it has been silent for {@code ottla.tier.request.timeout.ms}.
 * No thread is interrupted.
 */
public final class S3Store implements ObjectStore {
    private static final int KEYS_AT_ONCE = 1_000;

    private final S3Settings where;
    private final Exchanges exchanges;
    private final S3Client client;

    private S3Store(S3Settings where, Exchanges exchanges, S3Client client) {
        this.where = where;
        this.exchanges = exchanges;
        this.client = client;
    }

    /**
     * The store at {@code s3://bucket/prefix}. This loads the SDK, which takes a while, but makes no request.
     *
     * @throws StoreException of the kind REFUSED, if a setting is wrong
     */
    public static ObjectStore open(URI url, BrokerSettings settings) throws StoreException {
        S3Settings where = S3Settings.read(url, settings);
        AwsCredentialsProvider credentials = S3Clients.credentials(settings);
        Exchanges exchanges = new Exchanges(S3Clients.http(where, settings), where.timeout());
        try {
            return new S3Store(where, exchanges, S3Clients.s3(where, credentials, exchanges));
        } catch (RuntimeException refused) {
            exchanges.close();
            // The SDK always parses the files in ~/.aws, although this client takes no value from them.
            throw new StoreException(
                    Kind.REFUSED,
                    "the AWS SDK refuses a setting ottla.tier.s3.* or a file in ~/.aws: " + refused.getMessage(),
                    refused);
        }
    }

    /** Fails with REFUSED if the URL, or a setting of the bucket, is wrong. It reads no key. */
    public static void check(URI url, BrokerSettings settings) throws StoreException {
        S3Settings.read(url, settings);
    }

    @Override
    public void put(String key, Content content) throws IOException {
        Failures failures = new Failures(where, "write", key);
        PutObjectRequest.Builder request =
                PutObjectRequest.builder().bucket(where.bucket()).key(where.object(key));
        where.puts().addTo(request, key, content.length());
        try (Upload upload = new Upload(content)) {
            request.contentMD5(upload.md5());
            try (Exchanges.Exchange exchange = exchanges.begin(failures)) {
                if (exchange.run(() -> client.putObject(request.build(), upload.body(exchange::moved)))
                                .eTag()
                        == null) {
                    throw failures.notS3();
                }
            } catch (StoreException failure) {
                upload.rethrow();
                throw failure;
            }
        }
    }

    @Override
    public void get(String key, OutputStream target) throws IOException {
        download(key, 0, Download.UNKNOWN, target);
    }

    @Override
    public void get(String key, long position, long length, OutputStream target) throws IOException {
        if (position < 0 || length < 0) {
            throw new IllegalArgumentException(length + " bytes at " + position + " are no range");
        }
        download(key, position, length, target);
    }

    private void download(String key, long position, long length, OutputStream target) throws IOException {
        Failures failures = new Failures(where, "read", key);
        GetObjectRequest.Builder request =
                GetObjectRequest.builder().bucket(where.bucket()).key(where.object(key));
        if (length > 0) {
            request.range("bytes=" + position + "-" + (position + length - 1));
        }
        try (Exchanges.Exchange exchange = exchanges.begin(failures)) {
            new Download(exchange.run(() -> client.getObject(request.build())), exchange, failures)
                    .copy(position, length, target);
        }
    }

    @Override
    public void list(String folder, Consumer<StoredObject> visitor) throws IOException {
        pages(
                folder,
                null,
                page -> page.contents().stream()
                        // The consoles of some servers make an empty object for each folder.
                        .filter(object -> !object.key().endsWith("/"))
                        .map(object -> new StoredObject(
                                object.key().substring(where.prefix().length()), object.size()))
                        .forEach(visitor));
    }

    @Override
    public List<String> folders(String folder) throws IOException {
        int start = where.folder(folder).length();
        Set<String> names = new TreeSet<>();
        pages(
                folder,
                "/",
                page -> page.commonPrefixes()
                        .forEach(found ->
                                names.add(found.prefix().substring(start).replace("/", ""))));
        names.remove("");
        return List.copyOf(names);
    }

    private void pages(String folder, @Nullable String delimiter, Consumer<ListObjectsV2Response> visitor)
            throws StoreException {
        Failures failures = new Failures(where, "list", folder);
        String prefix = where.folder(folder);
        ListObjectsV2Request.Builder request = ListObjectsV2Request.builder()
                .bucket(where.bucket())
                .prefix(prefix)
                .delimiter(delimiter);
        String token = "";
        while (true) {
            ListObjectsV2Response page = call(failures, () -> client.listObjectsV2(request.build()));
            if (!isListOf(prefix, page)) {
                throw failures.notS3();
            }
            visitor.accept(page);
            if (!Boolean.TRUE.equals(page.isTruncated())) {
                return;
            }
            String next = page.nextContinuationToken();
            if (next == null || next.isEmpty() || next.equals(token)) {
                throw failures.ofServer(Kind.UNAVAILABLE, "does not continue a long list", S3Settings.ENDPOINT);
            }
            token = next;
            request.continuationToken(next);
        }
    }

    private static boolean isListOf(String prefix, ListObjectsV2Response page) {
        return (page.name() != null || page.isTruncated() != null)
                && page.contents().stream()
                        .allMatch(object -> object.size() != null
                                && object.key() != null
                                && object.key().startsWith(prefix))
                && page.commonPrefixes().stream()
                        .allMatch(folder ->
                                folder.prefix() != null && folder.prefix().startsWith(prefix));
    }

    @Override
    public void delete(String key) throws IOException {
        DeleteObjectRequest request = DeleteObjectRequest.builder()
                .bucket(where.bucket())
                .key(where.object(key))
                .build();
        try {
            call(new Failures(where, "delete", key), () -> client.deleteObject(request));
        } catch (StoreException failure) {
            if (failure.kind() != Kind.MISSING) {
                throw failure;
            }
        }
    }

    /** Servers that refuse DeleteObjects get a request for each key, and so do the keys that it has failed for. Those name the cause. */
    @Override
    public void deleteAll(List<String> keys) throws IOException {
        for (int from = 0; from < keys.size(); from += KEYS_AT_ONCE) {
            for (String left : deleteTogether(keys.subList(from, Math.min(keys.size(), from + KEYS_AT_ONCE)))) {
                delete(left);
            }
        }
    }

    /** Returns the keys that the server has not reported as deleted. */
    private List<String> deleteTogether(List<String> keys) throws StoreException {
        if (keys.size() == 1) {
            return keys;
        }
        List<ObjectIdentifier> objects = new ArrayList<>();
        for (String key : keys) {
            objects.add(ObjectIdentifier.builder().key(where.object(key)).build());
        }
        DeleteObjectsRequest request = DeleteObjectsRequest.builder()
                .bucket(where.bucket())
                .delete(all -> all.objects(objects))
                .build();
        try {
            Set<String> deleted =
                    call(new Failures(where, "delete", keys.get(0)), () -> client.deleteObjects(request))
                            .deleted()
                            .stream()
                            .map(DeletedObject::key)
                            .collect(Collectors.toSet());
            return keys.stream()
                    .filter(key -> !deleted.contains(where.prefix() + key))
                    .toList();
        } catch (StoreException failure) {
            if (failure.kind() == Kind.THROTTLED || failure.kind() == Kind.UNAVAILABLE) {
                throw failure;
            }
            return keys;
        }
    }

    /** Requests that are under way fail. */
    @Override
    public void close() {
        exchanges.close();
        client.close();
    }

    private <T> T call(Failures failures, Exchanges.Step<T> request) throws StoreException {
        try (Exchanges.Exchange exchange = exchanges.begin(failures)) {
            return exchange.run(request);
        }
    }
}
