package io.ottla.actors.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.config.catalogue.SettingsPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class SettingsPageTest {
    private static final Path PAGE = Path.of("..", "docs", "settings.md");

    @Test
    void isUpToDate() throws IOException {
        // PartSettingsTest in the server module writes the rest of the page.
        String page = Files.readString(PAGE);
        String text = SettingsPage.text() + page.substring(page.indexOf("\n## Roles and workers"));
        if (Boolean.getBoolean("ottla.docs.write")) {
            Files.createDirectories(PAGE.getParent());
            Files.writeString(PAGE, text);
        }

        assertThat(Files.readString(PAGE))
                .as("docs/settings.md is made from the tables: run this test with -Dottla.docs.write=true")
                .isEqualTo(text);
    }
}
