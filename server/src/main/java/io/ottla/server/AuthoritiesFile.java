package io.ottla.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.journal.DurableFile;
import io.ottla.keys.Reloader;
import io.ottla.protocol.tls.TlsFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;

/** A listener's {@code ssl.truststore.certificates} as a PEM file, because a worker's clients can follow a file but not a setting. */
final class AuthoritiesFile {
    static final String SETTING = "ssl.truststore.certificates";

    private static final Duration RELOAD_INTERVAL = Duration.ofMillis(500);

    private final Path file;
    private final Supplier<BrokerSettings> listener;
    private final Reloader reloader;

    /** Writes the file. Blocks. */
    AuthoritiesFile(Path file, Supplier<BrokerSettings> listener) {
        this.file = file;
        this.listener = listener;
        this.reloader = new Reloader("Connect", "trust store", TlsFiles.trustVersion(listener.get()));
        write();
    }

    Path path() {
        return file;
    }

    /** Keeps the file current for as long as the actor system runs. */
    AuthoritiesFile follow(ActorSystem<?> system) {
        system.scheduler()
                .scheduleWithFixedDelay(
                        RELOAD_INTERVAL,
                        RELOAD_INTERVAL,
                        this::refresh,
                        system.dispatchers().lookup(DispatcherSelector.blocking()));
        return this;
    }

    /** Writes the file again if the setting, or what it refers to, has changed. Blocks. */
    synchronized void refresh() {
        reloader.refresh(TlsFiles.trustVersion(listener.get()), this::write);
    }

    private void write() {
        String text = listener.get()
                .findSecret(SETTING)
                .orElseThrow(() -> new IllegalStateException(SETTING + " is no longer set; restart the node"));
        try {
            DurableFile.replace(file, ByteBuffer.wrap(text.getBytes(UTF_8)));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file + ": " + e.getMessage(), e);
        }
    }
}
