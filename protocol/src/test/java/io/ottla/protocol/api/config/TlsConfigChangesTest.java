package io.ottla.protocol.api.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.access.Access;
import io.ottla.actors.access.Authorizer;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.protocol.api.ContractSchemas;
import io.ottla.protocol.api.TestBroker;
import io.ottla.protocol.listener.ListenerSecurity;
import io.ottla.protocol.tls.ServerTls;
import io.ottla.protocol.tls.TestKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.SslClientAuth;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TlsConfigChangesTest {
    private static final String KEY_STORE = "listener.name.ssl.ssl.keystore.location";

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void comparesWithTheRunningCertificate(boolean removedByAlterConfigs, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("key.pem"), TestKeys.text("ec.key", "ec.crt"));
        TestBroker node = TestBroker.start()
                .with("listeners", "SSL://127.0.0.1:0")
                .with("ssl.keystore.location", file.toString());
        ServerTls running = ServerTls.load(node.broker().settings().get(), SslClientAuth.NONE);
        ConfigAsked samePath = new ConfigAsked(
                ConfigResource.Type.BROKER.id(),
                "1",
                List.of(new ConfigAsked.Change(KEY_STORE, (byte) 0, file.toString())));
        node.publish(new MetadataEvent.ConfigChanged(
                ConfigNames.stored(samePath.resource()), KEY_STORE, Optional.of(file.toString())));
        Files.writeString(file, TestKeys.text("ec.key", "other-subject.crt"));
        ConfigChanges changes = new ConfigChanges(
                node.broker(),
                LogLevels.NONE,
                listener -> Optional.of(
                        new ListenerSecurity(BrokerSettings.defaults(), Optional.of(running), Optional.empty())),
                ContractSchemas.NONE);
        Access access = new Access(Authorizer.ALLOW_ALL, node.caller, "test");

        var outcomes = removedByAlterConfigs
                ? changes.replace(access, List.of(samePath.key()), false)
                : changes.change(access, List.of(samePath), false);

        assertThat(outcomes.toCompletableFuture().join().get(0).message()).contains("subject changes");
    }
}
