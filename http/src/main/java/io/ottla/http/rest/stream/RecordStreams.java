package io.ottla.http.rest.stream;

import akka.NotUsed;
import akka.http.javadsl.model.HttpResponse;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import io.ottla.http.rest.format.ChosenFormats;
import io.ottla.http.rest.format.SchemaFormats;
import io.ottla.http.rest.stream.feed.Batch;
import io.ottla.http.rest.stream.feed.Cursor;
import io.ottla.http.rest.stream.feed.ReaderPool;
import io.ottla.http.rest.stream.feed.Selection;
import io.ottla.http.rest.stream.position.Position;
import io.ottla.http.rest.stream.position.StartPlan;
import io.ottla.http.rest.stream.position.StreamStart;
import io.ottla.http.rest.stream.position.TopicBounds;
import io.ottla.limits.level.Capability;
import io.ottla.web.Caller;
import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Rights;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;

/** Makes streams of a topic's records from what a call asks for. */
public record RecordStreams(BoundsLookups lookups, ReaderPool pool) {
    /** The parameters of a stream's query. */
    public static final List<String> QUERY = List.of(
            "from",
            "offset",
            "timestamp",
            "offsets",
            "last_event_id",
            "partition",
            "key",
            "key_format",
            "value_format",
            "isolation_level",
            "live",
            "limit",
            StreamAnswer.NOTICES);

    private record Wanted(
            StreamKind kind,
            ChosenFormats format,
            boolean notices,
            long limit,
            IsolationLevel isolation,
            Optional<byte[]> key,
            Selection.Extent extent) {
        boolean isLive() {
            return extent != Selection.Extent.BOUNDED;
        }
    }

    private record Planned(TopicBounds bounds, StartPlan plan) {}

    private record Rendered(List<ByteString> frames, boolean isLast) {}

    /** Answers with the records of this partition, and of those that the query names; without either, of all. */
    public CompletionStage<HttpResponse> answer(Call call, SchemaFormats schemas, Optional<Integer> partition) {
        String topic = call.parameter("topic_name");
        // All callers share the readers, which act as the node. So READ is checked here, and again for every batch.
        call.rights().require(AclOperation.READ, AclResource.topic(topic));
        ReadQuery.requireKnown(call, QUERY);
        Set<Integer> partitions = ReadQuery.partitions(call);
        partition.ifPresent(partitions::add);
        Selection.Extent live = partitions.isEmpty() ? Selection.Extent.TOPIC : Selection.Extent.PARTITIONS;
        Wanted wanted = new Wanted(
                StreamKind.of(call),
                ChosenFormats.of(call, schemas),
                ReadQuery.flag(call, StreamAnswer.NOTICES, false),
                StreamAnswer.limit(call),
                ReadQuery.isolation(call),
                ReadQuery.key(call),
                ReadQuery.flag(call, "live", true) ? live : Selection.Extent.BOUNDED);
        StreamStart start = StreamStart.of(call, EventIds.last(call));
        Supplier<CompletionStage<Planned>> planning = () -> lookups.of(topic, partitions, wanted.isolation())
                .thenComposeAsync(
                        bounds -> atTime(start, bounds)
                                .thenApply(found -> new Planned(
                                        bounds, StartPlan.of(start, bounds, found, TopicFrames.nowSeconds()))),
                        call.system().executionContext());
        // A lookup may have the id of a deleted topic and the offsets of its successor, so a gap is looked at twice.
        return planning.get()
                .thenCompose(first ->
                        first.plan().gap().isPresent() ? planning.get() : CompletableFuture.completedFuture(first))
                .thenApply(planned -> respond(call, wanted, planned.bounds(), planned.plan()));
    }

    private CompletionStage<Map<Integer, Long>> atTime(StreamStart start, TopicBounds bounds) {
        return start instanceof StreamStart.Time time
                ? lookups.atTime(bounds, time.millis())
                : CompletableFuture.completedFuture(Map.of());
    }

    private HttpResponse respond(Call call, Wanted wanted, TopicBounds bounds, StartPlan plan) {
        Optional<Position.Topic> topic = Optional.of(bounds.topic())
                .filter(any -> pool.settings().allows().test(Capability.STREAM_POSITIONS));
        TopicFrames frames = new TopicFrames(
                wanted.kind(),
                wanted.notices(),
                wanted.format(),
                plan.position(bounds, topic),
                bounds,
                wanted.limit(),
                wanted.isLive());
        List<ByteString> opening = frames.opening(plan.gap());
        Rights rights = call.rights();
        AclResource resource = AclResource.topic(bounds.name());
        Source<ByteString, NotUsed> chunks = batches(call, wanted, bounds, plan)
                .via(Rendering.each(call, wanted.format(), batch -> {
                    if (frames.hasEnded()) {
                        // A stage that renders on other threads asks for the next batch early.
                        return new Rendered(List.of(), true);
                    }
                    rights.requireStill(AclOperation.READ, resource);
                    return new Rendered(frames.of(batch), frames.hasEnded());
                }))
                .takeWhile(rendered -> !rendered.isLast(), true)
                .mapConcat(Rendered::frames)
                .concatLazy(Source.lazySource(frames::closing))
                .prepend(Source.from(opening));
        return StreamAnswer.ofFrames(
                call, pool.settings().readMemory(), plan.offsets().size(), chunks);
    }

    private Source<Batch, NotUsed> batches(Call call, Wanted wanted, TopicBounds bounds, StartPlan plan) {
        List<Cursor> cursors = new ArrayList<>();
        boolean isAtEnd = plan.earlierEpochs().isEmpty();
        for (Map.Entry<Integer, TopicBounds.Range> one : bounds.partitions().entrySet()) {
            long start = Objects.requireNonNull(plan.offsets().get(one.getKey()));
            long end = one.getValue().readable();
            Cursor cursor = new Cursor(
                    new TopicPartition(bounds.name(), one.getKey()), start, wanted.isLive() ? Long.MAX_VALUE : end);
            int epoch = one.getValue().epoch();
            cursor.setEpochs(plan.earlierEpochs().getOrDefault(one.getKey(), epoch), epoch);
            cursors.add(cursor);
            isAtEnd &= start == end;
        }
        Selection selection =
                new Selection(bounds.name(), bounds.id(), wanted.isolation(), wanted.key(), wanted.extent());
        // What only may be missing is no reason to break a stream off that cannot tell of it.
        Optional<ReaderPool.Tombstones> tombstones = bounds.tombstoneMs().stream()
                .filter(any -> wanted.kind().tellsGaps(wanted.notices()))
                .mapToObj(keptMs -> new ReaderPool.Tombstones(keptMs, (plan.wholeAtSeconds() + 1) * 1_000))
                .findFirst();
        return pool.read(Caller.principal(call.caller()), selection, cursors, isAtEnd, tombstones);
    }
}
