package io.ottla.actors.config.catalogue;

import java.util.List;
import org.apache.kafka.common.config.ConfigDef;

/**
 * Adds the settings of the rest of the node to {@link Catalogue#BROKER}, so that they are checked, suggested for typing
 * errors and described like the broker's own. Found with {@link java.util.ServiceLoader}.
 */
public interface SettingsProvider {
    /** Read-only settings with full names and defaults. */
    List<ConfigDef> definitions();
}
