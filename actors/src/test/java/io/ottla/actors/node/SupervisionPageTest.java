package io.ottla.actors.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.node.vitals.VitalActor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class SupervisionPageTest {
    private static final Path PAGE = Path.of("..", "docs", "internals", "supervision.md");
    private static final Pattern ROW = Pattern.compile("^\\| `([A-Z_]+)` \\|.*node restarts \\|$", Pattern.MULTILINE);

    @Test
    void listsEveryVitalActorWithItsRule() throws IOException {
        List<VitalActor> listed = ROW.matcher(Files.readString(PAGE))
                .results()
                .map(row -> VitalActor.valueOf(row.group(1)))
                .toList();

        assertThat(listed).containsExactlyInAnyOrder(VitalActor.values());
    }
}
