package io.ottla.tiernode.restore;

import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.metadata.tier.TiersImage;
import io.ottla.tier.format.Keys;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.restore.FoundTopic;
import io.ottla.tier.restore.Restorer;
import io.ottla.tier.saved.SavedStates;
import io.ottla.tier.saved.StateIndex;
import io.ottla.tiernode.job.Execution;
import io.ottla.tiernode.job.Job;
import io.ottla.tiernode.job.Plan;
import io.ottla.tiernode.job.TierContext;
import io.ottla.tiernode.save.StateSaver;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Makes restored topics own the lost cluster's objects, so that they go as they expire.
 *
 * @param stopped whether the operator vouches that the lost cluster does not run
 */
public record TopicTakeOver(String from, Optional<String> topic, boolean stopped) implements Job.Work {
    @Override
    public void run(Execution on) throws IOException {
        TierContext context = on.context();
        Job job = on.job();
        SavedStates states = new SavedStates(on.store(), new Keys(from));
        Optional<String> sign =
                signOfLife(context, states.newestExcept(context.storeId(), note -> job.note("state", "", note)));
        Wish wish = new Wish(topic, true, false, false);
        TopicSurvey topics = new TopicSurvey(on, wish);
        Restorer restorer = topics.restorer(false);
        TiersImage tiers = context.image().tiers();
        Set<String> owned = tiers.topics().values().stream()
                .flatMap(one -> one.adopted().stream())
                .collect(Collectors.toSet());
        List<TopicImage> owners = context.tieredTopics(topic).stream()
                .filter(one ->
                        tiers.topic(one.id()).adopted().stream().anyMatch(folder -> folder.startsWith(from + "/")))
                .toList();
        for (TopicImage one : owners) {
            Indexes.uncached(on.store())
                    .otherOwner(on.keys().clusterId(), tiers.topic(one.id()).adopted())
                    .ifPresentOrElse(
                            why -> job.fail("topic", one.name(), why),
                            () -> job.skip("topic", one.name(), "it owns its objects already"));
        }
        List<FoundTopic> found = restorer.topics(
                context.lostFolders(restorer, from).stream()
                        .filter(folder -> !owned.contains(folder))
                        .toList(),
                wish::includes);
        if (found.isEmpty() && owners.isEmpty()) {
            job.fail(
                    "cluster",
                    from,
                    context.nothingOf(
                            from, "the store has no such cluster or topic; 'ottla tier restore' lists its clusters"));
        }
        RestorePoint point = RestorePoint.of(states, context.storeId());
        Plan plan = new Plan();
        for (FoundTopic one : found) {
            Optional<TopicImage> existing =
                    context.tieredTopics(Optional.of(one.name())).stream().findAny();
            if (existing.isPresent()) {
                new TopicPlan(Survey.Here.of(context), wish, plan)
                        .takeOver(
                                topics.of(point.withAdopted(one), List.of(), Optional.empty(), change -> change),
                                existing.get());
            } else {
                plan.skip(
                        "topic",
                        one.name(),
                        "this cluster has no such tiered topic. Its folder " + one.folder()
                                + " stays; delete that when nothing needs it");
            }
        }
        if (sign.isPresent() && !stopped) {
            job.fail(
                    "cluster",
                    from,
                    sign.get() + ". Try again later, or add --stopped if you know that it never runs again");
            new Execution(context, job, on.store(), false).run(plan);
            return;
        }
        // A quiet topic gets no new manifest, so only the state tells a later restore what it owns.
        plan.change("state", "", "", any -> StateSaver.save(context, on.store(), on.keys()));
        on.run(plan);
    }

    /** A cluster that runs saves its state at an interval. This cluster's setting stands for the other's. */
    static Optional<String> signOfLife(TierContext context, Optional<StateIndex> newest) {
        long intervalMs = context.broker().settings().get().getLong(StateSaver.INTERVAL);
        return newest.map(index -> Math.max(0, context.broker().clock().millis() - index.savedMs()))
                .filter(ageMs -> ageMs / 2 < intervalMs)
                .map(ageMs -> "it saved its state " + ageMs / 1_000 + " s ago, so it may still run");
    }
}
