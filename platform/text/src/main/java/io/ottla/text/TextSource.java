package io.ottla.text;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/** Reads a small document from a file or from a web server. Blocks. */
public final class TextSource {
    private static final Set<String> SCHEMES = Set.of("file", "http", "https");
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int LONGEST = 1 << 20;
    private static final int OK = 200;

    private final URI place;

    /**
     * Creates the source of a file:, http: or https: address.
     *
     * @throws IllegalArgumentException for any other address
     */
    public TextSource(URI place) {
        if (place.getScheme() == null || !SCHEMES.contains(place.getScheme())) {
            throw new IllegalArgumentException(place + " does not begin with file:, https: or http:");
        }
        this.place = place;
    }

    /** Whether the document is a local file. */
    public boolean isFile() {
        return place.getScheme().equals("file");
    }

    /** The document now. */
    public String read() throws IOException {
        return read(Optional::empty);
    }

    /** The document now. For an https: address, {@code tls} gives the sockets to use in place of the JVM's. */
    public String read(Supplier<Optional<SSLSocketFactory>> tls) throws IOException {
        try (InputStream in = isFile() ? Files.newInputStream(Path.of(place)) : fetch(tls)) {
            return TextFiles.decode(readBounded(in, System::nanoTime), "the document");
        }
    }

    /** Limits the size and the total time. A socket's timeout does not end a body that arrives byte by byte. */
    static byte[] readBounded(InputStream in, LongSupplier clockNanos) throws IOException {
        long startNanos = clockNanos.getAsLong();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        byte[] chunk = new byte[8192];
        for (int length = in.read(chunk); length >= 0; length = in.read(chunk)) {
            bytes.write(chunk, 0, length);
            if (bytes.size() > LONGEST) {
                throw new IOException("longer than " + LONGEST + " bytes");
            }
            if (clockNanos.getAsLong() - startNanos > TIMEOUT.toNanos()) {
                throw new IOException("timed out after " + TIMEOUT.toSeconds() + " s");
            }
        }
        return bytes.toByteArray();
    }

    /** The JDK's HttpClient has no timeout for a body that stalls. */
    private InputStream fetch(Supplier<Optional<SSLSocketFactory>> tls) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) place.toURL().openConnection();
        if (connection instanceof HttpsURLConnection secure) {
            tls.get().ifPresent(secure::setSSLSocketFactory);
        }
        connection.setConnectTimeout((int) TIMEOUT.toMillis());
        connection.setReadTimeout((int) TIMEOUT.toMillis());
        connection.setInstanceFollowRedirects(false);
        connection.setRequestProperty("Accept", "*/*");
        int status = connection.getResponseCode();
        if (status != OK) {
            connection.disconnect();
            throw new IOException("the server answered " + status);
        }
        return connection.getInputStream();
    }

    @Override
    public String toString() {
        return place.toString();
    }
}
