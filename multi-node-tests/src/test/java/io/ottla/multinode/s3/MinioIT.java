package io.ottla.multinode.s3;

import io.ottla.multinode.harness.S3Server;
import io.ottla.tier.store.Content;
import io.ottla.tier.store.ObjectStore;
import io.ottla.tier.store.StoreException.Kind;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
@Tag("part:tier")
class MinioIT extends S3Contract {
    @Override
    S3Server.Program program() {
        return S3Server.Program.MINIO;
    }

    @Test
    void namesAWrongKmsKeyAndStorageClass() throws IOException {
        for (String setting : List.of("ottla.tier.s3.sse.kms.key.id", "ottla.tier.s3.storage.class")) {
            try (ObjectStore wrong = openWith(setting, "other", "ottla.tier.s3.sse", "aws:kms")) {
                assertFails(Kind.REFUSED, () -> wrong.put("a/b.0.log", Content.of(new byte[128 << 10])), setting);
            }
        }
    }

    @Test
    void namesAWrongRegion() throws IOException {
        assertAllRefused("ottla.tier.s3.region", "eu-west-1");
    }
}
