package io.ottla.parts.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class InheritedOptionsTest {
    private static final List<String> NEEDED = List.of(
            "-Djava.io.tmpdir=/var/with space",
            "-Djavax.net.ssl.trustStore=/etc/trust.p12",
            "-Djava.security.krb5.conf=/etc/realms.conf",
            "--sun-misc-unsafe-memory-access=allow",
            "-XX:AOTCache=/var/cache/ottla.aot");

    @Test
    void aChildGetsWhatItsCodecsAndLoginsNeed() {
        assertThat(InheritedOptions.of(NEEDED).options())
                .containsAll(NEEDED)
                .contains("--enable-native-access=ALL-UNNAMED");
    }

    @Test
    void itGetsNoHeapSizeNoPortAndNoPasswordOnItsCommandLine() {
        InheritedOptions inherited = InheritedOptions.of(List.of(
                "-Xmx8g",
                "-Dcom.sun.management.jmxremote.port=9999",
                "-XX:AOTCacheOutput=/var/cache/ottla.aot",
                "-Djavax.net.ssl.trustStorePassword=a=b"));

        assertThat(inherited.options())
                .allMatch(option -> option.startsWith("-Xlog:") || option.startsWith("--enable-native-access"));
        assertThat(inherited.environment()).containsValue("a=b");
    }
}
