package io.ottla.tier.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DirectoryStoreTest extends ObjectStoreContract {
    @TempDir
    Path dir;

    @Override
    protected ObjectStore store() {
        return new DirectoryStore(dir.resolve("store"));
    }

    @Test
    void foldersGoWithTheirLastObject() throws IOException {
        store().put("a/b/c", Content.of(new byte[1]));
        store().delete("a/b/c");

        assertThat(dir.resolve("store")).isEmptyDirectory();
    }

    @Test
    void aClustersFolderThatIsGoneIsNotCreatedAgain() throws IOException {
        ObjectStore store = store();
        store.put("a/b/c", Content.of(new byte[1]));
        Files.move(dir.resolve("store/a"), dir.resolve("unmounted"));

        assertFails(StoreException.Kind.UNAVAILABLE, () -> store.put("a/b/d", Content.of(new byte[1])), "is gone");
        assertThat(dir.resolve("store")).isEmptyDirectory();
    }

    @Test
    void aDeletionKeepsALinkToAFolder() throws IOException {
        Files.createSymbolicLink(
                Files.createDirectory(dir.resolve("store")).resolve("a"), Files.createDirectory(dir.resolve("moved")));
        store().put("a/b", Content.of(new byte[1]));
        store().put("a/c", Content.of(new byte[1]));
        store().delete("a/b");

        assertThat(dir.resolve("store/a/c")).exists();
    }

    @Test
    void namesAFileThatIsInTheWay() throws IOException {
        Files.createFile(dir.resolve("store"));

        assertFails(
                StoreException.Kind.UNAVAILABLE,
                () -> store().put("a/b", Content.of(new byte[1])),
                dir.resolve("store") + " is not a directory");
    }

    private static int mode(Path path) throws IOException {
        return (int) Files.getAttribute(path, "unix:mode") & 07777;
    }

    private static Path withMode(Path folder, String octal) throws IOException {
        return Files.setAttribute(Files.createDirectory(folder), "unix:mode", Integer.parseInt(octal, 8));
    }

    @ParameterizedTest
    @CsvSource({"755, 700", "700, 700", "1777, 700", "750, 750", "2770, 2770", "2775, 2770"})
    void objectsAreClosedToAllButTheGroupThatSharesTheStore(String ofStore, String expected) throws IOException {
        int allowedByUmask = mode(Files.createDirectory(dir.resolve("plain"))) | 07000;
        Path root = withMode(dir.resolve("store"), ofStore);

        store().put("a/b/c", Content.of(new byte[1]));

        int ofFolders = Integer.parseInt(expected, 8) & allowedByUmask;
        assertThat(List.of(mode(root.resolve("a")), mode(root.resolve("a/b")))).containsOnly(ofFolders);
        assertThat(mode(root.resolve("a/b/c"))).isEqualTo(ofFolders & 0660);
        assertThat(mode(root)).isEqualTo(Integer.parseInt(ofStore, 8));
    }

    @ParameterizedTest
    @CsvSource({"755, 700", "2775, 2770", "777, 777"})
    void theFolderOfAnEarlierVersionIsClosedUnlessAllUsersWriteToIt(String before, String after) throws IOException {
        Path cluster = withMode(withMode(dir.resolve("store"), "755").resolve("a"), before);

        store().put("a/b", Content.of(new byte[1]));

        assertThat(mode(cluster)).isEqualTo(Integer.parseInt(after, 8));
    }
}
