package io.ottla.protocol.sasl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.metadata.security.SecurityImage;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a listener checks without a KDC. {@code KerberosIT} has the logins. */
class KerberosLoginsTest {
    private static final String PRINCIPAL = "kafka/node@OTTLA.TEST";
    private static final String RULES = "sasl.kerberos.principal.to.local.rules";

    @TempDir
    Path folder;

    @BeforeEach
    void writeKeytab() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream entry = new DataOutputStream(bytes);
        entry.writeShort(2);
        for (String part : List.of("OTTLA.TEST", "kafka", "node")) {
            entry.writeUTF(part);
        }
        // Name type, time, key version, AES-128 and the length of its key.
        entry.write(HexFormat.of().parseHex("00000001" + "00000000" + "01" + "0011" + "0010"));
        entry.write(new byte[16]);
        Files.write(
                folder.resolve("keytab"),
                ByteBuffer.allocate(6 + bytes.size())
                        .putShort((short) 0x0502)
                        .putInt(bytes.size())
                        .put(bytes.toByteArray())
                        .array());
        Files.writeString(folder.resolve("text"), "no keytab");
    }

    @ParameterizedTest
    @CsvSource({
        "missing, kafka/node@OTTLA.TEST, missing is not a readable file",
        "text, kafka/node@OTTLA.TEST, text is not a Kerberos keytab",
        "keytab, kafka/other@OTTLA.TEST, has no usable key for kafka/other@OTTLA.TEST",
        "keytab, kafka/node@OTHER.TEST, has no usable key",
        "keytab, kafka@OTTLA.TEST, is not that of a service"
    })
    void refusesAWrongKeytabOrPrincipal(String file, String principal, String reason) {
        assertRefused(Map.of("sasl.jaas.config", jaas(file, principal)), reason);
    }

    @ParameterizedTest
    @CsvSource({
        "sasl.jaas.config, '', needs a keytab",
        "sasl.jaas.config, broken, is unreadable or malformed",
        "sasl.jaas.config, a.Module required;, has no Kerberos entry",
        "sasl.jaas.config, com.sun.security.auth.module.Krb5LoginModule required useTicketCache=true;, names no keyTab",
        "sasl.kerberos.service.name, broker, is of the service kafka",
        RULES + ", 'DEFAULT,RULES', bad rule RULES",
        RULES + ", RULE:[1:$2], bad rule RULE:[1:$2]",
        RULES + ", RULE:[2:$1](*), bad rule RULE:[2:$1](*)",
        RULES + ", RULE:[:$1], bad rule",
        RULES + ", RULE:[1:$1]s/.*/$3/, bad rule"
    })
    void refusesABadSetting(String name, String value, String reason) {
        assertRefused(Map.of(name, value), reason);
    }

    @Test
    void mapsNamesByTheFirstRuleThatFits() throws LoginFailure {
        KerberosNames names = load(Map.of(
                        RULES, "RULE:[2:$1@$0](.*@PARTNER)s/@.*//L,RULE:[1:$1](nobody)s/.*//,RULE:[1:$1]"))
                .names();

        assertThat(names.userOf("ETL/host@PARTNER")).isEqualTo("etl");
        assertThat(names.userOf("Alice@PARTNER")).isEqualTo("Alice");
        for (String principal : List.of("etl/host@STRANGER", "nobody@PARTNER", "a/b/c@PARTNER")) {
            assertThatThrownBy(() -> names.userOf(principal))
                    .isInstanceOf(LoginFailure.class)
                    .hasMessageContaining(principal);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "00", "60847fffffff", "600b06092a864886f712010202"})
    void refusesAMalformedToken(String hex) {
        Conversation conversation = load(Map.of("sasl.kerberos.service.name", "kafka"))
                .start(InetAddress.getLoopbackAddress(), Optional.empty());

        assertThatThrownBy(() -> conversation.respond(HexFormat.of().parseHex(hex)))
                .isInstanceOf(LoginFailure.class);
        assertThat(conversation.login()).isEmpty();
    }

    @Test
    void aKeytabThatHasGoneBadBlocksNoOtherChange() throws IOException {
        SaslOptions running = options(Map.of(), Optional.empty());
        Files.writeString(folder.resolve("keytab"), "");

        assertThat(options(Map.of("sasl.enabled.mechanisms", "GSSAPI,SCRAM-SHA-512"), Optional.of(running))
                        .enabled())
                .containsOnlyKeys("GSSAPI", "SCRAM-SHA-512");
        assertThatThrownBy(() -> options(Map.of("sasl.jaas.config", jaas("text", PRINCIPAL)), Optional.of(running)))
                .hasMessageContaining("text is not a Kerberos keytab");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 4, 40, 61})
    void clientsRetryAndTheNodeIsNotReadyWhileTheKeytabIsCut(int bytes) throws IOException {
        KerberosLogins logins = load(Map.of());
        Path keytab = folder.resolve("keytab");
        byte[] whole = Files.readAllBytes(keytab);
        FileTime written = Files.getLastModifiedTime(keytab);

        // The JDK reads a keytab again when its time differs.
        Files.setLastModifiedTime(Files.write(keytab, Arrays.copyOf(whole, bytes)), FileTime.fromMillis(1_000));
        assertThatThrownBy(() -> logins.start(InetAddress.getLoopbackAddress(), Optional.empty())
                        .respond(new byte[1]))
                .isInstanceOfSatisfying(
                        LoginFailure.class,
                        failure -> assertThat(failure.isUndecided()).isTrue());
        assertThat(logins.unavailable()).contains("its Kerberos keytab is unusable; see the log");

        Files.setLastModifiedTime(Files.write(keytab, whole), written);
        logins.refresh();
        assertThat(logins.unavailable()).isEmpty();
    }

    private void assertRefused(Map<String, String> settings, String reason) {
        assertThatThrownBy(() -> load(settings))
                .isInstanceOf(IllegalArgumentException.class)
                .message()
                .contains(reason)
                .hasLineCount(1);
    }

    private KerberosLogins load(Map<String, String> given) {
        return (KerberosLogins)
                options(given, Optional.empty()).enabled().get("GSSAPI").mechanism();
    }

    private SaslOptions options(Map<String, String> given, Optional<SaslOptions> running) {
        Map<String, String> all = new HashMap<>(given);
        all.putIfAbsent("sasl.jaas.config", jaas("keytab", PRINCIPAL));
        BrokerSettings settings = BrokerSettings.of(all);
        return SaslOptions.load("SASL", settings, new Credentials(() -> SecurityImage.EMPTY, settings), running);
    }

    private String jaas(String file, String principal) {
        return "com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true isInitiator=false keyTab=\"%s\" principal=\"%s\";"
                .formatted(folder.resolve(file), principal);
    }
}
