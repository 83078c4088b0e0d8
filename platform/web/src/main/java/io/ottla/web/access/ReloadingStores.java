package io.ottla.web.access;

import java.io.File;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The HTTP port's own key store and trust store, read again when their files change. Thread-safe. */
final class ReloadingStores {
    private static final Logger LOG = LoggerFactory.getLogger(ReloadingStores.class);

    private final List<File> files;
    private final Supplier<DefaultSslEngineFactory> load;
    private List<Long> stamps;
    private volatile DefaultSslEngineFactory engines;

    ReloadingStores(Map<String, String> settings, Supplier<DefaultSslEngineFactory> load) {
        this.files = settings.entrySet().stream()
                .filter(setting -> setting.getKey().endsWith(".location"))
                .map(setting -> new File(setting.getValue()))
                .toList();
        this.load = load;
        this.stamps = stamps(files);
        this.engines = load.get();
    }

    DefaultSslEngineFactory engines() {
        return engines;
    }

    synchronized void reload() {
        List<Long> now = stamps(files);
        if (!now.equals(stamps)) {
            stamps = now;
            try {
                engines = load.get();
                LOG.info("The HTTP port has reloaded {}", files);
            } catch (IllegalArgumentException e) {
                LOG.warn("The HTTP port keeps its previous certificates: {}", e.getMessage());
            }
        }
    }

    private static List<Long> stamps(List<File> files) {
        return files.stream()
                .flatMap(file -> Stream.of(file.lastModified(), file.length(), file.canRead() ? 1L : 0L))
                .toList();
    }
}
