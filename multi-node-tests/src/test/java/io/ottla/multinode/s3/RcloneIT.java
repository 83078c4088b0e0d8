package io.ottla.multinode.s3;

import io.ottla.multinode.harness.S3Server;
import org.junit.jupiter.api.Tag;

@Tag("system")
@Tag("part:tier")
class RcloneIT extends S3Contract {
    @Override
    S3Server.Program program() {
        return S3Server.Program.RCLONE;
    }
}
