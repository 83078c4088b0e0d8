import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The last build step of the runnable jar. It adds the licences of the bundled libraries and their bill of materials. Then it
 * renames the jar into place, so that nobody sees half a jar and a running node keeps the file that it has open.
 *
 * <p>Arguments: the shaded jar, the final jar, the folder {@code packaging/licenses}, the class path that was shaded, and Maven's
 * local repository.
 */
final class FinishJar {
    private static final Pattern LEGAL_FILE =
            Pattern.compile("(META-INF/)?[^/]*(LICENSE|NOTICE|COPYING)[^/]*|META-INF/licenses?/[^/]+");

    /** A bundled jar, with the columns of its row in {@code libraries.tsv}. */
    private record Library(Path file, String name, String javaPackage, String licences, String copyright) {}

    private FinishJar() {}

    public static void main(String[] arguments) throws IOException {
        Path shaded = Path.of(arguments[0]);
        try (FileSystem jar = FileSystems.newFileSystem(shaded)) {
            Path folder = jar.getPath("/META-INF/licenses");
            Files.createDirectories(folder);
            List<Library> libraries = libraries(arguments[3], Path.of(arguments[2]));
            addLicences(Path.of(arguments[2]), libraries, folder);
            Files.writeString(
                    folder.resolve("ottla.cdx.json"), billOfMaterials(versionOf(jar), libraries, Path.of(arguments[4])));
            setTimes(folder, Files.getLastModifiedTime(jar.getPath("/META-INF/MANIFEST.MF")));
        }
        try (FileChannel file = FileChannel.open(shaded, StandardOpenOption.WRITE)) {
            file.force(true);
        }
        Files.move(shaded, Path.of(arguments[1]), StandardCopyOption.ATOMIC_MOVE);
    }

    private static void addLicences(Path source, List<Library> libraries, Path folder) throws IOException {
        Set<Path> texts = new TreeSet<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(source, "*.txt")) {
            files.forEach(texts::add);
        }
        for (Path text : texts) {
            Files.write(folder.resolve(text.getFileName().toString()), Files.readAllBytes(text));
        }
        StringBuilder table = new StringBuilder("library\tpackage\tlicences\tcopyright\n");
        for (Library library : libraries) {
            table.append(String.join("\t", library.name(), library.javaPackage(), library.licences(), library.copyright()));
            table.append('\n');
            copyLegalFiles(library.file(), folder.resolve(library.name()));
        }
        Files.writeString(folder.resolve("THIRD-PARTY.tsv"), table);
    }

    /** The jars of the class path that are not Ottla's own, by name. */
    private static List<Library> libraries(String classPath, Path licences) throws IOException {
        List<String> known = Files.readAllLines(licences.resolve("libraries.tsv"));
        List<Library> libraries = new ArrayList<>();
        for (String element : classPath.split(File.pathSeparator)) {
            if (!element.endsWith(".jar")) {
                continue;
            }
            try (ZipFile jar = new ZipFile(element)) {
                if (jar.stream().noneMatch(entry -> entry.getName().startsWith("io/ottla/"))) {
                    libraries.add(library(Path.of(element), known));
                }
            }
        }
        libraries.sort(Comparator.comparing(Library::name));
        return libraries;
    }

    /** The first matching row counts. An unknown library fails dist.sh and its test, not a user's build. */
    private static Library library(Path file, List<String> known) {
        String name = file.getFileName().toString().replaceFirst("\\.jar$", "");
        for (String row : known) {
            String[] columns = row.split("\t");
            if (columns.length == 4 && name.startsWith(columns[0])) {
                return new Library(file, name, columns[1], columns[2], columns[3]);
            }
        }
        return new Library(file, name, "UNKNOWN", "UNKNOWN", "UNKNOWN");
    }

    private static void copyLegalFiles(Path file, Path folder) throws IOException {
        try (ZipFile library = new ZipFile(file.toFile())) {
            for (ZipEntry entry : Collections.list(library.entries())) {
                if (LEGAL_FILE.matcher(entry.getName()).matches()) {
                    Path copy = folder.resolve(entry.getName());
                    Files.createDirectories(copy.getParent());
                    try (InputStream in = library.getInputStream(entry)) {
                        Files.write(copy, in.readAllBytes());
                    }
                }
            }
        }
    }

    private static String versionOf(FileSystem jar) throws IOException {
        try (InputStream in = Files.newInputStream(jar.getPath("/META-INF/MANIFEST.MF"))) {
            return new Manifest(in).getMainAttributes().getValue("Implementation-Version");
        }
    }

    /** CycloneDX 1.6. It has no time or serial number, so that equal builds give equal files. */
    private static String billOfMaterials(String version, List<Library> libraries, Path repository) {
        return """
                {
                  "bomFormat": "CycloneDX",
                  "specVersion": "1.6",
                  "version": 1,
                  "metadata": {
                    "component": {"type": "application", "name": "ottla", "version": "%s", "licenses": [{"expression": "Apache-2.0"}]}
                  },
                  "components": [
                %s
                  ]
                }
                """.formatted(
                        version,
                        libraries.stream().map(library -> component(library, repository)).collect(Collectors.joining(",\n")));
    }

    /** The coordinates come from the jar's place in the repository: GROUP/ARTIFACT/VERSION/ARTIFACT-VERSION[-CLASSIFIER].jar. */
    private static String component(Library library, Path repository) {
        Path folder = library.file().toAbsolutePath().getParent();
        String version = folder.getFileName().toString();
        String artifact = folder.getParent().getFileName().toString();
        String group = repository.toAbsolutePath().relativize(folder.getParent().getParent()).toString().replace(File.separatorChar, '.');
        String classifier = library.name().substring((artifact + "-" + version).length()).replaceFirst("^-", "?classifier=");
        return """
                    {
                      "type": "library", "group": "%1$s", "name": "%2$s", "version": "%3$s",
                      "purl": "pkg:maven/%1$s/%2$s@%3$s%4$s",
                      "licenses": [{"expression": "%5$s"}],
                      "copyright": "%6$s"
                    }\
                """.formatted(
                        group,
                        artifact,
                        version,
                        classifier,
                        library.licences().replace(" ", " AND "),
                        library.copyright().replace("\\", "\\\\").replace("\"", "\\\""));
    }

    /** Keeps the time of the build out of the jar. */
    private static void setTimes(Path folder, FileTime time) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.toList()) {
                Files.getFileAttributeView(file, BasicFileAttributeView.class).setTimes(time, time, time);
            }
        }
    }
}
