package io.ottla.actors.controller.state;

import io.ottla.actors.controller.AlterTiers;
import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.LogsReported;
import io.ottla.actors.controller.state.balance.BalanceRun;
import io.ottla.actors.controller.state.balance.KnownVotes;
import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.controller.state.partition.ReportedLogs;
import io.ottla.actors.controller.state.partition.StallBook;
import io.ottla.actors.controller.state.placement.BrokerLoads;
import io.ottla.actors.controller.state.placement.KnownDisks;
import io.ottla.actors.controller.state.placement.VacatedBrokers;
import io.ottla.actors.controller.state.upkeep.Upkeep;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.Links;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.NodeSecret;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.protocol.Errors;

/**
 * Turns a command and the metadata into the events that the command causes. It never changes the image; the caller commits the events. It
 * also keeps what the controller knows outside the journal, such as reported logs, stalls and disks.
 */
public final class ControllerDecisions {
    /** How many producer ids a broker takes at once. */
    static final int PRODUCER_ID_BLOCK = 1_000;

    private final TopicDecisions topics;
    private final ConfigDecisions configs;
    private final TierDecisions tiers;
    private final BrokerDecisions brokers;
    private final RegistrationDecisions registrations;
    private final IsrDecisions isrs;
    private final ElectionDecisions elections;
    private final ReportedLogs reportedLogs = new ReportedLogs();
    private final StallBook stallBook = new StallBook();
    private final StallDecisions stalls;
    private final LogDecisions logs;
    private final DamageDecisions damages;
    private final ReassignmentDecisions reassignments;
    private final SecurityDecisions security;
    private final MoveThrottle moveThrottle = new MoveThrottle();
    private final Upkeep upkeep;
    private final BrokerLoads loads = new BrokerLoads();
    private final BalanceDecisions balance;
    private final BalanceRequests balanceRequests;
    private final Map<Class<?>, BiFunction<MetadataImage, Controller.Command, EventsAndReply>> byCommand =
            new HashMap<>();

    /** The highest level that each live process reads, by incarnation, as of the last {@link Controller.Tend}. */
    private Map<UUID, Integer> reads = Map.of();

    private KnownVotes votes = KnownVotes.NONE;

    /** Decides with these defaults and this random generator. */
    public ControllerDecisions(ControllerDefaults defaults, RandomGenerator random) {
        PartitionRules rules = new PartitionRules(
                defaults.rules().minInSync(), defaults.rules().unclean(), reportedLogs, stallBook);
        security = new SecurityDecisions(new UserDecisions(defaults.users()));
        stalls = new StallDecisions(rules);
        logs = new LogDecisions(rules, defaults.upkeep());
        damages = new DamageDecisions(rules);
        topics = new TopicDecisions(defaults, random, loads);
        configs = new ConfigDecisions(rules, defaults.room());
        tiers = new TierDecisions(topics, rules);
        brokers = new BrokerDecisions(rules);
        registrations = new RegistrationDecisions(brokers);
        isrs = new IsrDecisions(rules);
        elections = new ElectionDecisions(rules);
        reassignments = new ReassignmentDecisions(rules, loads);
        upkeep = new Upkeep(defaults.upkeep(), rules);
        balance = new BalanceDecisions(rules);
        balanceRequests = new BalanceRequests(rules, loads);
        listDecisions();
    }

    /**
     * What the first controller after a recovery writes; nothing after an ordinary takeover. All nodes but the voters count as lost until
     * they answer. If they were fenced later, a restarted survivor would leave its partitions to them.
     */
    public List<MetadataEvent> recovered(MetadataImage image, long epoch, Set<Integer> voters, Instant now) {
        if (!AfterRecovery.begins(image, epoch)) {
            return List.of();
        }
        List<MetadataEvent> events = new ArrayList<>(AfterRecovery.skips(image, now));
        events.addAll(brokers.fence(MetadataReplay.replay(image, events), id -> !voters.contains(id)));
        return events;
    }

    /** The brokers that give their leaderships away, each with the reason, as of the last {@link KnownStalls}. */
    public Map<Integer, String> stalledBrokers() {
        return stallBook.reasons();
    }

    /** Decides one command against this image. */
    public EventsAndReply decide(MetadataImage image, Controller.Command command) {
        var decision = byCommand.get(command.getClass());
        if (decision == null) {
            throw new IllegalStateException("command without a rule: " + command);
        }
        return decision.apply(image, command);
    }

    private void listDecisions() {
        on(Controller.CreateTopics.class, this::createTopics);
        on(Controller.DeleteTopics.class, this::deleteTopics);
        on(Controller.CreatePartitions.class, this::createPartitions);
        on(Controller.AlterConfigs.class, this::alterConfigs);
        on(Controller.AllocateProducerIds.class, ControllerDecisions::allocate);
        on(Controller.RegisterBroker.class, this::register);
        on(Controller.ShutDownBroker.class, registrations::shutDown);
        on(Controller.UnregisterBroker.class, this::unregister);
        on(Controller.AlterSecurity.class, this::alterSecurity);
        on(Controller.AlterPartitions.class, this::alterPartitions);
        on(Controller.ElectLeaders.class, this::electLeaders);
        on(Controller.ReassignPartitions.class, this::reassign);
        on(Controller.UpdateFeatures.class, this::updateFeatures);
        on(AlterTiers.class, this::alterTiers);
        on(BalanceDecisions.Rebalance.class, balance::rebalance);
        withoutReply(Controller.BrokerReady.class, registrations::ready);
        withoutReply(Controller.FenceBroker.class, registrations::fence);
        withoutReply(Controller.ReplicaFailed.class, brokers::replicaFailed);
        withoutReply(Controller.RemoveExpiredTokens.class, ControllerDecisions::removeExpiredTokens);
        withoutReply(Controller.ReportMirrors.class, ControllerDecisions::reportMirrors);
        withoutReply(Controller.Tend.class, this::tend);
        withoutReply(LogsReported.class, logs::reported);
        withoutReply(KnownDamage.class, damages::decide);
        withoutReply(KnownStalls.class, stalls::decide);
        withoutReply(KnownDisks.class, this::knowDisks);
        withoutReply(KnownVotes.class, this::knowVotes);
    }

    private <C extends Controller.Command> void on(
            Class<C> type, BiFunction<MetadataImage, C, EventsAndReply> decision) {
        byCommand.put(type, (image, command) -> decision.apply(image, type.cast(command)));
    }

    private <C extends Controller.Command> void withoutReply(
            Class<C> type, BiFunction<MetadataImage, C, List<MetadataEvent>> decision) {
        on(type, (image, command) -> new EventsAndReply(decision.apply(image, command), sequenceNr -> {}));
    }

    private EventsAndReply createTopics(MetadataImage image, Controller.CreateTopics create) {
        return each(
                image,
                create.topics(),
                topics::create,
                create.validateOnly(),
                (results, sequenceNr) -> create.replyTo().tell(new Controller.TopicsChanged(results, sequenceNr)));
    }

    private EventsAndReply deleteTopics(MetadataImage image, Controller.DeleteTopics delete) {
        return each(
                image,
                delete.topicIds(),
                topics::delete,
                false,
                (results, sequenceNr) -> delete.replyTo().tell(new Controller.TopicsChanged(results, sequenceNr)));
    }

    private EventsAndReply createPartitions(MetadataImage image, Controller.CreatePartitions grow) {
        return each(
                image,
                grow.topics(),
                topics::grow,
                grow.validateOnly(),
                (results, sequenceNr) -> grow.replyTo().tell(new Controller.TopicsChanged(results, sequenceNr)));
    }

    private EventsAndReply alterConfigs(MetadataImage image, Controller.AlterConfigs alter) {
        return each(
                image,
                alter.changes(),
                this::alterConfig,
                alter.validateOnly(),
                (results, sequenceNr) -> alter.replyTo().tell(new Controller.ConfigsAltered(results, sequenceNr)));
    }

    private EventsAndReply alterSecurity(MetadataImage image, Controller.AlterSecurity alter) {
        return each(
                image,
                alter.changes(),
                security::alter,
                alter.validateOnly(),
                (results, sequenceNr) -> alter.replyTo().tell(new Controller.SecurityAltered(results, sequenceNr)));
    }

    private EventsAndReply alterTiers(MetadataImage image, AlterTiers alter) {
        return each(
                image,
                alter.changes(),
                (draft, change) -> tiers.alter(draft, alter, change),
                false,
                (results, sequenceNr) -> alter.replyTo().tell(new AlterTiers.Altered(results, sequenceNr)));
    }

    private EventsAndReply reassign(MetadataImage image, Controller.ReassignPartitions reassign) {
        moveThrottle.asked(reassign);
        return each(
                image,
                reassign.partitions(),
                (draft, one) -> reassignments.reassign(draft, one, reassign.replicationFactorMayChange()),
                false,
                (results, sequenceNr) ->
                        reassign.replyTo().tell(new Controller.PartitionsReassigned(results, sequenceNr)));
    }

    private EventsAndReply alterPartitions(MetadataImage image, Controller.AlterPartitions alter) {
        Decision<Controller.PartitionsAltered> decision = isrs.alter(image, alter);
        return new EventsAndReply(
                decision.events(), sequenceNr -> alter.replyTo().tell(decision.answer()));
    }

    private EventsAndReply electLeaders(MetadataImage image, Controller.ElectLeaders elect) {
        Decision<List<Controller.PartitionResult>> decision = elections.elect(image, elect);
        return new EventsAndReply(
                decision.events(),
                sequenceNr -> elect.replyTo().tell(new Controller.LeadersElected(decision.answer(), sequenceNr)));
    }

    private EventsAndReply updateFeatures(MetadataImage image, Controller.UpdateFeatures update) {
        Decision<Controller.Changed> decision = FeatureDecisions.update(image, update.updates(), reads);
        List<MetadataEvent> events = update.validateOnly() ? List.of() : decision.events();
        return changed(new Decision<>(events, decision.answer()), update.replyTo()::tell);
    }

    private EventsAndReply unregister(MetadataImage image, Controller.UnregisterBroker unregister) {
        return changed(brokers.unregister(image, unregister.id()), unregister.replyTo()::tell);
    }

    private static List<MetadataEvent> removeExpiredTokens(MetadataImage image, Controller.RemoveExpiredTokens remove) {
        return SecurityDecisions.removeExpiredTokens(image.security(), remove.nowMs());
    }

    private static List<MetadataEvent> reportMirrors(MetadataImage image, Controller.ReportMirrors mirrors) {
        return MirrorReportDecisions.decide(image, mirrors.reports());
    }

    private List<MetadataEvent> knowDisks(MetadataImage unused, KnownDisks disks) {
        loads.know(disks);
        return List.of();
    }

    private List<MetadataEvent> knowVotes(MetadataImage unused, KnownVotes known) {
        votes = known;
        return List.of();
    }

    private EventsAndReply register(MetadataImage image, Controller.RegisterBroker broker) {
        return security.register(image, broker, registrations.register(image, broker));
    }

    private List<MetadataEvent> tend(MetadataImage image, Controller.Tend tend) {
        reads = tend.reads();
        elections.starting(tend.starting());
        loads.count(image);

        logs.tend(image, tend);
        List<MetadataEvent> events = new ArrayList<>(upkeep.tend(image, tend.nowMs()));
        events.addAll(SecretDecisions.advance(image));
        events.addAll(VacatedBrokers.tend(image));
        events.addAll(moveThrottle.lift(image, tend.nowMs()));
        return events;
    }

    private Decision<Controller.ConfigResult> alterConfig(MetadataImage image, Controller.ConfigChange change) {
        moveThrottle.asked(change);
        ConfigResource resource = change.resource();
        if (resource.equals(NodeSecret.PLACE)) {
            return SecretDecisions.alter(image, change);
        }
        if (resource.equals(BalanceRun.PLACE)) {
            return balanceRequests.alter(image, change);
        }
        return resource.type() == ConfigResource.Type.TOPIC && Links.isPath(resource.name())
                ? LinkDecisions.alter(image, change, topics)
                : DecommissionDecisions.guarded(image, votes, change, configs.alter(image, change));
    }

    private static EventsAndReply allocate(MetadataImage image, Controller.AllocateProducerIds allocate) {
        long first = image.nextProducerId();
        return new EventsAndReply(
                List.of(new MetadataEvent.ProducerIdsAllocated(first + PRODUCER_ID_BLOCK)),
                sequenceNr -> allocate.replyTo()
                        .tell(new Controller.ProducerIdsAllocated(Errors.NONE, first, PRODUCER_ID_BLOCK)));
    }

    private static EventsAndReply changed(Decision<Controller.Changed> decision, Consumer<Controller.Changed> reply) {
        Controller.Changed answer = decision.answer();
        return new EventsAndReply(
                decision.events(),
                sequenceNr -> reply.accept(new Controller.Changed(answer.error(), answer.message(), sequenceNr)));
    }

    private interface Answer<R> {
        void give(List<R> results, long sequenceNr);
    }

    /** Decides the parts of a command in order, each against the image that the earlier parts produce. */
    private static <Q, R> EventsAndReply each(
            MetadataImage image,
            List<Q> parts,
            BiFunction<MetadataImage, Q, Decision<R>> rule,
            boolean validateOnly,
            Answer<R> answer) {
        List<MetadataEvent> events = new ArrayList<>();
        List<R> results = new ArrayList<>(parts.size());
        MetadataImage draft = image;
        for (Q part : parts) {
            Decision<R> decision = rule.apply(draft, part);
            draft = MetadataReplay.replay(draft, decision.events());
            events.addAll(decision.events());
            results.add(decision.answer());
        }
        return new EventsAndReply(validateOnly ? List.of() : events, sequenceNr -> answer.give(results, sequenceNr));
    }
}
