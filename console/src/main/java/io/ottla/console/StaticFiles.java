package io.ottla.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import akka.http.javadsl.model.ContentType;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.model.headers.RawHeader;
import akka.util.ByteString;
import io.ottla.web.ConsoleRequests;
import io.ottla.web.JsonError;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/** Serves the console's files from the class path, compressed, with validators and a strict content policy. */
final class StaticFiles {
    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
            + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
            + " require-trusted-types-for 'script'; trusted-types 'none'";
    private static final Pattern NAME = Pattern.compile("(\\w[\\w.-]*/){0,6}\\w[\\w.-]*\\.(html|js|css|svg)");
    private static final Pattern GZIP = Pattern.compile("\\bgzip(?!;\\s*q=0(\\.0*)?(,|$))");
    private static final String LIBRARIES = "webjars/";

    /** Holds only files that exist, so the jar bounds it. */
    private static final Map<String, Asset> LOADED = new ConcurrentHashMap<>();

    private record Asset(ByteString plain, ByteString compressed, String tag) {}

    private StaticFiles() {}

    /** Answers a request for the page or a file. Blocks at a file's first use. */
    static HttpResponse serve(HttpRequest request) {
        String path = request.getUri().path();
        String name = path.equals("/") ? "index.html" : path.substring(ConsoleRequests.FILES.length());
        Asset asset = NAME.matcher(name).matches() ? LOADED.computeIfAbsent(name, StaticFiles::load) : null;
        if (asset == null) {
            return JsonError.response(StatusCodes.NOT_FOUND, "The console has no such file");
        }
        // A library's path has its version.
        String caching = name.startsWith(LIBRARIES) ? "max-age=31536000, immutable" : "no-cache";
        HttpResponse response = HttpResponse.create()
                .addHeader(RawHeader.create("Content-Security-Policy", POLICY))
                .addHeader(RawHeader.create("X-Content-Type-Options", "nosniff"))
                .addHeader(RawHeader.create("Cache-Control", caching))
                .addHeader(RawHeader.create("Vary", "Accept, Accept-Encoding"))
                .addHeader(RawHeader.create("ETag", "W/" + asset.tag()));
        if (header(request, "If-None-Match").contains(asset.tag())) {
            return response.withStatus(StatusCodes.NOT_MODIFIED);
        }
        return GZIP.matcher(header(request, "Accept-Encoding")).find()
                ? response.addHeader(RawHeader.create("Content-Encoding", "gzip"))
                        .withEntity(type(name), asset.compressed())
                : response.withEntity(type(name), asset.plain());
    }

    private static String header(HttpRequest request, String name) {
        return request.getHeader(name).map(HttpHeader::value).orElse("");
    }

    private static ContentType type(String name) {
        return ContentTypes.parse(
                switch (name.substring(name.lastIndexOf('.') + 1)) {
                    case "js" -> "application/javascript; charset=UTF-8";
                    case "css" -> "text/css; charset=UTF-8";
                    case "svg" -> "image/svg+xml";
                    default -> "text/html; charset=UTF-8";
                });
    }

    private static @Nullable Asset load(String name) {
        Optional<String> module = LibraryModules.find(name);
        String file = module.orElse(name);
        String resource = (file.startsWith(LIBRARIES) ? "/META-INF/resources/" : "static/") + file;
        try (InputStream in = StaticFiles.class.getResourceAsStream(resource)) {
            if (in == null) {
                return null;
            }
            byte[] stored = in.readAllBytes();
            byte[] plain = module.isPresent()
                    ? LibraryModules.linked(new String(stored, UTF_8)).getBytes(UTF_8)
                    : stored;
            ByteArrayOutputStream compressed = new ByteArrayOutputStream();
            try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
                out.write(plain);
            }
            return new Asset(
                    ByteString.fromArrayUnsafe(plain),
                    ByteString.fromArrayUnsafe(compressed.toByteArray()),
                    "\"" + UUID.nameUUIDFromBytes(plain) + "\"");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + resource, e);
        }
    }
}
