package io.ottla.s3;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.tier.format.Keys;
import io.ottla.tier.store.StoreException;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;

/** How the server is to keep an object: its encryption and its storage class. */
record PutOptions(Optional<String> encryption, Optional<String> kmsKey, Optional<String> storageClass) {
    static final String SSE = "ottla.tier.s3.sse";
    static final String KMS_KEY = "ottla.tier.s3.sse.kms.key.id";
    static final String STORAGE_CLASS = "ottla.tier.s3.storage.class";

    private static final long LEAST_BILLED_BYTES = 128 << 10;

    /** A GET fails for objects of these classes. */
    private static final Set<String> ARCHIVES = Set.of("GLACIER", "DEEP_ARCHIVE");

    static PutOptions read(BrokerSettings settings) throws StoreException {
        Optional<String> encryption = S3Settings.text(settings, SSE)
                .map(name -> name.equalsIgnoreCase("AES256") ? "AES256" : name.toLowerCase(Locale.ROOT))
                .filter(name -> !name.equals("none"));
        Optional<String> kmsKey = S3Settings.text(settings, KMS_KEY);
        if (kmsKey.isPresent() && !encryption.orElse("").startsWith("aws:kms")) {
            throw S3Settings.wrong(KMS_KEY + " needs " + SSE + "=aws:kms");
        }
        if (kmsKey.filter(id -> !id.matches("\\p{Graph}+")).isPresent()) {
            throw S3Settings.wrong(KMS_KEY + " has a space or a character outside of ASCII");
        }
        Optional<String> storageClass =
                S3Settings.text(settings, STORAGE_CLASS).map(name -> name.toUpperCase(Locale.ROOT));
        if (storageClass
                .filter(name -> !name.matches("\\w+") || ARCHIVES.contains(name))
                .isPresent()) {
            throw S3Settings.wrong(STORAGE_CLASS + " must name a class that can be read at once, such as STANDARD_IA");
        }
        return new PutOptions(encryption, kmsKey, storageClass);
    }

    /** Only large objects with records get the class. The other objects are small or short-lived, and colder classes bill a least size and time. */
    void addTo(PutObjectRequest.Builder request, String key, long bytes) {
        encryption.ifPresent(request::serverSideEncryption);
        kmsKey.ifPresent(request::ssekmsKeyId);
        storageClass
                .filter(name -> Keys.isPiece(key) && bytes >= LEAST_BILLED_BYTES)
                .ifPresent(request::storageClass);
    }
}
