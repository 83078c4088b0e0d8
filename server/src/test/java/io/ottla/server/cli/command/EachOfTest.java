package io.ottla.server.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class EachOfTest {
    @Test
    void doesToAllWhatItCanBeforeItFails() {
        List<String> done = new ArrayList<>();

        assertThatThrownBy(() -> EachOf.run(List.of("a", "bad", "c"), name -> {
                    if (name.equals("bad")) {
                        throw new CommandFailure("bad is not there");
                    }
                    done.add(name);
                }))
                .isInstanceOf(CommandFailure.class)
                .hasMessage("bad is not there");
        assertThat(done).containsExactly("a", "c");
    }
}
