package io.ottla.server.cli.options;

import io.ottla.actors.config.PropertiesSettings;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.Launcher;
import io.ottla.server.cli.command.UsageError;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The folder of a user's profiles. A profile is a client config that also names a node's HTTP port, and that only its owner can read. */
public record Profiles(Path folder) {
    /** The setting with a node's HTTP port. */
    public static final String URL = "ottla.url";

    /** The setting with the file of {@code --http-config}. */
    public static final String HTTP_CONFIG = "ottla.http.config";

    /** The setting with the schema registry, if that is not the HTTP port. */
    public static final String REGISTRY = "schema.registry.url";

    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{N}._-]{0,63}");
    private static final String SUFFIX = ".properties";

    /** The profiles of the user who runs the command. */
    public static Profiles ofUser() {
        Path configs = Optional.ofNullable(System.getProperty("ottla.config.home", System.getenv("XDG_CONFIG_HOME")))
                .filter(path -> !path.isBlank())
                .map(Path::of)
                .orElseGet(() -> Path.of(
                        Objects.requireNonNullElse(System.getenv("HOME"), System.getProperty("user.home")), ".config"));
        return new Profiles(configs.resolve("ottla").resolve("profiles"));
    }

    /** Whether the user has a default profile. It never fails, because a node's start asks. */
    public static boolean userHasDefault() {
        try {
            return Files.exists(ofUser().choice());
        } catch (InvalidPathException noSuchFolder) {
            return false;
        }
    }

    /** The names, sorted. */
    public List<String> names() {
        try (Stream<Path> files = Files.isDirectory(folder) ? Files.list(folder) : Stream.empty()) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(SUFFIX))
                    .map(name -> name.substring(0, name.length() - SUFFIX.length()))
                    .filter(NAME.asMatchPredicate())
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The default profile, which need not exist any more. */
    public Optional<String> chosen() {
        try {
            return Files.exists(choice())
                    ? Optional.of(Files.readString(choice()).strip())
                    : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Makes a usable profile the default. */
    public void choose(String name) throws IOException {
        var _ = read(name);
        replace(choice(), name + "\n");
    }

    /** Leaves no default profile. */
    public void chooseNone() throws IOException {
        Files.deleteIfExists(choice());
    }

    private Path choice() {
        return folder.resolve("default");
    }

    /** The file of a profile, which need not exist. */
    public Path file(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new UsageError(
                    "a profile's name has up to 64 letters, digits, dots, hyphens and underscores, and begins with a letter or a digit");
        }
        return folder.resolve(name + SUFFIX);
    }

    /** The file of a profile that must exist. */
    public Path existing(String name) {
        if (!Files.exists(file(name))) {
            throw new CommandFailure("there is no profile '" + name + "';"
                    + Proposals.nearest(names(), name)
                            .map(near -> " did you mean '" + near + "'? Otherwise")
                            .orElse("")
                    + " add it with '" + Launcher.name() + " profile add'");
        }
        return file(name);
    }

    /** The settings of a profile. Refuses a file to which others have access, or that names no brokers. */
    public Map<String, String> read(String name) {
        Path file = existing(name);
        try {
            PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
            if (view != null
                    && !PosixFilePermissions.toString(view.readAttributes().permissions())
                            .endsWith("------")) {
                throw new CommandFailure(
                        "other users have access to the profile '" + name + "'; run: chmod 600 " + file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Map<String, String> settings = PropertiesSettings.read(file);
        if (settings.getOrDefault("bootstrap.servers", "").isBlank()) {
            throw new CommandFailure("the profile '" + name + "' names no brokers; add bootstrap.servers to " + file);
        }
        return settings;
    }

    /** Writes a profile, or replaces it in one step. */
    public void write(String name, Map<String, String> settings) throws IOException {
        Path file = file(name);
        Properties properties = new Properties();
        properties.putAll(settings);
        StringWriter text = new StringWriter();
        properties.store(text, null);
        replace(file, text.toString());
    }

    private void replace(Path file, String text) throws IOException {
        // Only the owner can read a temporary file.
        Path fresh = Files.createTempFile(Files.createDirectories(folder), ".", ".new");
        try {
            Files.writeString(fresh, text);
            Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(fresh);
        }
    }
}
