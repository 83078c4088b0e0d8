package io.ottla.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeBeansTest {
    private static final List<String> PLAIN = List.of("-Xmx1g");
    private static final List<String> WITH_PORT = List.of("-Xmx1g", "-Dcom.sun.management.jmxremote.port=9999");

    @Test
    void aNodeHasBeansOnlyIfSomebodyCanReadThemOrTheSettingSaysSo() {
        assertThat(NodeBeans.isWanted("auto", PLAIN)).isFalse();
        assertThat(NodeBeans.isWanted("auto", WITH_PORT)).isTrue();
        assertThat(NodeBeans.isWanted("auto", List.of("-javaagent:exporter.jar=9404:rules.yml")))
                .isTrue();
        assertThat(NodeBeans.isWanted("on", PLAIN)).isTrue();
        assertThat(NodeBeans.isWanted("off", WITH_PORT)).isFalse();
    }

    @Test
    void kafkasVariableIsPointedOutUnlessThePortIsOpen() {
        assertThat(NodeBeans.unheededVariable(Map.of("JMX_PORT", "9999"), PLAIN))
                .contains("JMX_PORT");
        assertThat(NodeBeans.unheededVariable(Map.of("JMX_PORT", "9999"), WITH_PORT))
                .isEmpty();
        assertThat(NodeBeans.unheededVariable(Map.of("JMX_PORT", ""), PLAIN)).isEmpty();
    }
}
