package io.ottla.console;

import io.ottla.parts.Part;
import io.ottla.parts.PartContext;
import io.ottla.parts.SettingGroup;
import io.ottla.web.endpoint.ApiDescriptions;
import java.time.Duration;
import org.apache.kafka.common.config.ConfigDef;

/** The browser console. It loads its files and endpoints at the first request. */
public final class ConsolePart implements Part {
    private static final String ALWAYS = "history.always";
    private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(10);
    private static final SettingGroup SETTINGS = new SettingGroup(
            "Console",
            "ottla.console.",
            new ConfigDef()
                    .define(
                            ALWAYS,
                            ConfigDef.Type.BOOLEAN,
                            false,
                            ConfigDef.Importance.LOW,
                            "Samples the lag of groups every 10 s, also while no console is open on this node."));

    @Override
    public String name() {
        return "console";
    }

    @Override
    public String role() {
        return "console";
    }

    @Override
    public SettingGroup settings() {
        return SETTINGS;
    }

    @Override
    public Running start(PartContext node) {
        ConsoleService service = new ConsoleService(node);
        ApiDescriptions descriptions = node.shared(ApiDescriptions.class, ApiDescriptions::new);
        descriptions.add(() -> service.api().description());
        descriptions.add(() -> service.signIn().description());
        if (node.settings(SETTINGS).getBoolean(ALWAYS)) {
            service.api().sampleEvery(SAMPLE_INTERVAL);
        }
        return new Running(service, service, service);
    }
}
