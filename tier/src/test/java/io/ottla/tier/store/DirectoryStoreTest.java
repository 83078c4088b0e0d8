package io.ottla.tier.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
}
