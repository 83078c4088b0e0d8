package io.ottla.web.access;

import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The rules for browser requests to an HTTP port.
 *
 * @param origins the sites whose pages they may let call, such as {@code https://console.example.com}; {@code *} for all
 * @param hosts the names by which they may call the node, besides IP addresses and those of the loopback interface; empty: by any,
 *     because the front asks who calls
 */
public record Sites(Collection<String> origins, Optional<Collection<String>> hosts) {
    public Sites {
        origins = List.copyOf(origins);
        hosts = hosts.map(List::copyOf);
    }
}
