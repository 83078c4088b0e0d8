package io.ottla.streams.runtime.query;

import java.util.Map;

/** A process that runs other people's applications. It overrides their settings and inspects them. */
public interface Host {
    /** Settings that replace the application's own. */
    Map<String, String> overrides();

    /** Called for each new instance, before it starts. */
    void attach(HostedInstance instance);
}
