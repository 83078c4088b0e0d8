package io.ottla.server.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.server.cli.CapturedCli;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterCertificatesCommandTest {
    private final CapturedCli cli = new CapturedCli();

    @TempDir
    Path dir;

    @Test
    void replacesACertificateOnlyOnRequest() throws Exception {
        assertThat(certificates("a,10.0.0.1", "b")).isZero();
        String first = Files.readString(dir.resolve("a/node.pem"));

        assertThat(certificates("c", "a")).isEqualTo(1);
        assertThat(cli.err()).contains("--renew");
        assertThat(dir.resolve("c")).doesNotExist();

        assertThat(certificates("--renew", "a")).isZero();
        assertThat(Files.readString(dir.resolve("a/node.pem"))).isNotEqualTo(first);
    }

    @Test
    void acceptsAWildcardOnlyAsTheFirstLabel() {
        assertThat(certificates("a,*.nodes.test", "b")).isZero();

        for (String host : new String[] {"*", "*.", "x*.nodes.test", "x.*.test"}) {
            assertThat(certificates("c," + host, "d")).as(host).isEqualTo(1);
        }
    }

    @Test
    void createsNothingFromBadInput() {
        assertThat(certificates("a", "b:9092")).isEqualTo(1);

        assertThat(cli.err()).contains("not a host");
        assertThat(dir).isEmptyDirectory();
    }

    private int certificates(String first, String second) {
        return cli.execute("cluster", "certificates", "--dir", dir.toString(), first, second);
    }
}
