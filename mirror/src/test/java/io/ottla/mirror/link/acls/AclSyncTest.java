package io.ottla.mirror.link.acls;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.ottla.mirror.link.admin.Link;
import io.ottla.mirror.link.admin.LinkAdmin;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class AclSyncTest {
    @Test
    void aTargetWithoutAnAuthorizerIsLoggedOnce() {
        LinkAdmin open = new LinkAdmin((Admin) Proxy.newProxyInstance(
                Admin.class.getClassLoader(), new Class<?>[] {Admin.class}, (proxy, method, arguments) -> {
                    throw new SecurityDisabledException("no authorizer");
                }));
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        Logger log = (Logger) LoggerFactory.getLogger(AclSync.class);
        log.setLevel(Level.INFO);
        log.addAppender(lines);
        AclSync sync = new AclSync();
        for (int round = 0; round < 3; round++) {
            sync.sync(new Link("east", Map.of(), Set.of()), open, open, List.of());
        }
        log.detachAppender(lines);

        assertThat(lines.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .containsExactly("Link east copies no ACLs: this cluster has no authorizer");
    }
}
