package io.ottla.server.cli.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.output.JsonOutput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UndoFileTest {
    @TempDir
    Path folder;

    @Test
    void readsAFileThatWasSavedAsUtf16() throws IOException {
        UndoFile undo =
                new UndoFile("dílna", List.of(new UndoFile.Was("t", 1, null, null, null, null)), null, null, null);
        Path file = Files.writeString(folder.resolve("undo"), JsonOutput.text(undo), StandardCharsets.UTF_16);

        assertThat(UndoFile.read(file)).isEqualTo(undo);
    }

    @ParameterizedTest
    @ValueSource(strings = {"null", "{", "{'topic':'t','partition':0}", "{'topic':'t','committedOffset':5}"})
    void refusesAnIncompleteEntryOnOneLine(String entry) throws IOException {
        String json = ("{'group':'g','offsets':[" + entry + "]}").replace('\'', '"');
        Path file = Files.writeString(folder.resolve("undo"), json);

        assertThatThrownBy(() -> UndoFile.read(file))
                .isInstanceOf(CommandFailure.class)
                .hasMessageNotContaining("\n");
    }
}
