package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Two profiles of the command line: one with brokers and a URL, and one with brokers and a login. A test puts its ports into them. */
final class ProfileData {
    private static final String BROKERS = "127.0.0.1:9092";
    private static final String HTTP = "127.0.0.1:8080";

    private ProfileData() {}

    static void write(Fixture fixture) throws IOException {
        Path password = Files.writeString(fixture.folder().resolve("alice.password"), SecurityData.PASSWORD);
        ottla(fixture.release(), fixture, "profile", "add", "open", "-b", BROKERS, "--url", "http://" + HTTP);
        ottla(
                fixture.release(),
                fixture,
                "profile",
                "add",
                "shop",
                "-b",
                BROKERS,
                "--login",
                "alice",
                "--login-password-file",
                password.toString());
        Files.delete(password);
    }

    /** Checks that commands find both ports of the node by a profile. */
    static void assertReaches(OttlaProcess node, Fixture fixture) throws IOException {
        replacePort(fixture, "open", BROKERS, node.bootstrap());
        replacePort(fixture, "open", HTTP, node.addresses().http());

        assertThat(ottla(Version.TODAY, fixture, "topic", "list", "--profile", "open"))
                .contains("shop-orders", "shop-secrets");
        assertThat(ottla(Version.TODAY, fixture, "schema", "list", "--profile", "open"))
                .contains("AVRO", "PROTOBUF");
    }

    /** Checks that a command is the user of {@link SecurityData} at this listener. */
    static void assertLogsIn(String listener, Fixture fixture) throws IOException {
        replacePort(fixture, "shop", BROKERS, listener);

        assertThat(ottla(Version.TODAY, fixture, "topic", "list", "--profile", "shop"))
                .contains("shop-orders")
                .doesNotContain("shop-secrets");
    }

    private static void replacePort(Fixture fixture, String profile, String stored, String address) throws IOException {
        Path file = fixture.folder().resolve("config/ottla/profiles/" + profile + ".properties");
        String text = Files.readString(file);
        String escaped = stored.replace(":", "\\:");
        assertThat(text).contains(escaped);
        Files.writeString(file, text.replace(escaped, address));
    }

    private static String ottla(Version version, Fixture fixture, String... words) {
        return ClientProcess.command(Stream.concat(Stream.of(version.launcher().toString()), Stream.of(words))
                        .toList())
                .environment(version.environment())
                .environment(
                        "XDG_CONFIG_HOME", fixture.folder().resolve("config").toString())
                .output();
    }
}
