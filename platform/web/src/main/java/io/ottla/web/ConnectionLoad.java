package io.ottla.web;

import akka.http.javadsl.model.AttributeKeys;
import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.RemoteAddress;
import akka.http.javadsl.model.StatusCodes;
import io.ottla.limits.clients.ClientKey;
import io.ottla.limits.clients.ClientLoads;
import java.net.InetAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Counts the bytes of one connection for the client of its last request. Those before a response count for that response's client. Thread-safe. */
final class ConnectionLoad {
    private ClientLoads.@Nullable Meter meter;
    private List<String> client = List.of();
    private boolean streams;
    private long unclaimedBytes;

    synchronized void received(int bytes) {
        if (streams && meter != null) {
            meter.moved(bytes, 0);
        } else {
            unclaimedBytes += bytes;
        }
    }

    synchronized void sent(int bytes) {
        if (meter != null) {
            meter.moved(0, bytes);
        }
    }

    /** A request has its response. Requests of other nodes count for nobody. */
    synchronized void answered(ClientLoads loads, String caller, HttpRequest request, HttpResponse response) {
        String agent = request.getHeader("User-Agent").map(HttpHeader::value).orElse("");
        if (!client.equals(List.of(caller, agent))) {
            client = List.of(caller, agent);
            String address = request.getAttribute(AttributeKeys.remoteAddress)
                    .flatMap(RemoteAddress::getAddress)
                    .map(InetAddress::getHostAddress)
                    .orElse("");
            meter = caller.startsWith("Node:")
                    ? null
                    : loads.meter(
                            ClientKey.of(ClientKey.HTTP, Caller.principal(caller), agent.split("[/ ]", 2)[0]),
                            address,
                            agent);
        }
        if (meter != null) {
            meter.answered(unclaimedBytes, 0, response.status().isFailure(), System.nanoTime());
        }
        unclaimedBytes = 0;
        streams = response.entity().isChunked() || response.status().equals(StatusCodes.SWITCHING_PROTOCOLS);
    }
}
