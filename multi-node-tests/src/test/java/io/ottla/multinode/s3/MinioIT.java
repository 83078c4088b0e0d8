package io.ottla.multinode.s3;

import io.ottla.multinode.harness.S3Server;
import java.io.IOException;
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
    void namesAWrongRegion() throws IOException {
        assertAllRefused("ottla.tier.s3.region", "eu-west-1");
    }
}
