package io.ottla.server.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.catalogue.Catalogue;
import io.ottla.actors.config.catalogue.Setting;
import io.ottla.parts.Part;
import io.ottla.parts.SettingGroup;
import io.ottla.server.Node;
import io.ottla.server.address.HostAndPort;
import io.ottla.server.lifecycle.StartFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartSettingsTest {
    private static final Path PAGE = Path.of("..", "docs", "settings.md");
    private static final HostAndPort ANY = new HostAndPort("127.0.0.1", 0);

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ottla.roles=broker,regsitry|1|unknown role",
                "ottla.roles=http|1|without the role broker cannot form a cluster",
                "ottla.roles=broker ottla.registry.timeout.ms=2000|1|does not have the role registry",
                "ottla.roles=broker ottla.http.produce.max.bytes.per.sec=1|1|does not have the role http",
                "listeners=PLAINTEXT://:8081 ottla.http.conventional-ports=true|1|both want port 8081",
                "listeners=PLAINTEXT://:8083 ottla.http.conventional-ports=true ottla.connect.heap=1g|1|both want port 8083",
                "ottla.registry.timeout.sm=2000|2|did you mean ottla.registry.timeout.ms",
                "ottla.rest.consumer.max.instances=0|2|at least 1",
                "ottla.http.advertised.url=node:8080|2|http://HOST:PORT",
                "ottla.connect.config=no-such-file|2|not a readable properties file",
                "ottla.http.basic.users.file=|2|is empty",
                "ottla.http.basic.users.file=no-such-file|2|no-such-file"
            })
    void badInputIsRefusedBeforeAnythingIsCreated(String settings, int exitCode, String message) {
        assertThatThrownBy(() -> Node.start(options(settings)).close())
                .isInstanceOfSatisfying(
                        StartFailure.class,
                        failure -> assertThat(failure.exitCode()).isEqualTo(exitCode))
                .hasMessageContaining(message);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void secretsAreNeverDescribed() {
        assertThat(Catalogue.BROKER.all())
                .filteredOn(setting -> setting.name().matches("ottla.*(password|jaas.config)"))
                .hasSize(11)
                .allMatch(Setting::sensitive);
    }

    @Test
    void rolesSelectParts() {
        assertThat(Roles.select(BrokerSettings.defaults()))
                .extracting(Part::name)
                .containsExactly("connect", "console", "links", "mirror", "problems", "registry", "rest", "streams");
        assertThat(Roles.select(BrokerSettings.of(Map.of("ottla.roles", "broker,http"))))
                .extracting(Part::name)
                .containsExactly("links", "problems", "rest");
    }

    @Test
    void anOldNameCountsUnlessTheNewOneIsSet() {
        Map<String, String> given = new HashMap<>(Map.of("ottla.http.bootstrap.servers", "old:1"));
        assertThat(PartSettings.CLIENTS.read(given).getString("bootstrap.servers"))
                .isEqualTo("old:1");
        given.put("ottla.clients.bootstrap.servers", "new:1");
        assertThat(PartSettings.CLIENTS.read(given).getString("bootstrap.servers"))
                .isEqualTo("new:1");
    }

    @Test
    void theSettingsPageIsUpToDate() throws IOException {
        String page = Files.readString(PAGE);
        StringBuilder text = new StringBuilder(page.substring(0, page.indexOf("\n## " + PartSettings.NODE.title())));
        for (SettingGroup group : PartSettings.groups()) {
            text.append("\n## " + group.title()
                    + "\n\n| name | type | default | values | meaning |\n| --- | --- | --- | --- | --- |\n");
            group.withFullNames()
                    .names()
                    .forEach(name -> text.append(row(Catalogue.BROKER.find(name).orElseThrow())));
        }
        if (Boolean.getBoolean("ottla.docs.write")) {
            Files.writeString(PAGE, text);
        }
        assertThat(Files.readString(PAGE))
                .as("run this test with -Dottla.docs.write=true")
                .isEqualTo(text.toString());
    }

    private static String row(Setting setting) {
        return "| `%s` | %s | %s | %s | %s |\n"
                .formatted(
                        setting.name(),
                        setting.type().name().toLowerCase(Locale.ROOT),
                        setting.defaultText()
                                .map(value -> value.isEmpty() ? "empty" : "`" + value + "`")
                                .orElse(""),
                        setting.constraint().text(),
                        setting.documentation());
    }

    private NodeOptions options(String settings) {
        return new NodeOptions(
                NodeOptions.Mode.DEV,
                folder.resolve("data"),
                ANY,
                ANY,
                ANY,
                JoinOptions.ALONE,
                Stream.of(settings.split(" "))
                        .map(pair -> pair.split("=", 2))
                        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1])));
    }
}
