package io.ottla.protocol.net;

import io.ottla.actors.reply.Reply;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.RequestContext;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** A handler that keeps what it is asked until the test answers. */
public final class TestHandler implements ApiHandler<ApiMessage, ApiMessage> {
    private final ApiVersionRange versions;
    public final List<Asked> asked = new ArrayList<>();
    public Consumer<RequestContext> onHandle = context -> {};
    Runnable afterwards = () -> {};

    /** One request. */
    public record Asked(RequestContext context, ApiMessage request, Reply<ApiMessage> reply) {}

    public TestHandler(ApiKeys api, int min, int max) {
        this.versions = ApiVersionRange.of(api, min, max);
    }

    public static TestHandler of(ApiKeys api) {
        return new TestHandler(api, api.oldestVersion(), api.latestVersion(false));
    }

    @Override
    public ApiVersionRange versions() {
        return versions;
    }

    @Override
    public void handle(RequestContext context, ApiMessage request, Reply<ApiMessage> reply) {
        onHandle.accept(context);
        asked.add(new Asked(context, request, reply));
        afterwards.run();
    }

    /** How many requests it was given. */
    public int count() {
        return asked.size();
    }

    /** The n-th request. */
    public Asked asked(int n) {
        return asked.get(n);
    }
}
