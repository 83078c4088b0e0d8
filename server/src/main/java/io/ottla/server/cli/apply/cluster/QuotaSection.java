package io.ottla.server.cli.apply.cluster;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.admin.access.Quotas;
import io.ottla.server.cli.apply.state.Change;
import io.ottla.server.cli.apply.state.Item;
import io.ottla.server.cli.apply.state.Key;
import io.ottla.server.cli.apply.state.Scope;
import io.ottla.server.cli.apply.state.Value;
import io.ottla.server.cli.command.Present;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterClientQuotasOptions;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/** Client quotas, with one item for each entity. */
record QuotaSection(Admin admin, Remarks remarks) implements Section {
    private static final int BATCH = 500;

    @Override
    public List<Item> read(Map<String, Item> wanted, Scope scope) {
        Map<Key, Map<String, Value>> entities = new HashMap<>();
        new Quotas(admin)
                .list()
                .forEach(one -> entities.computeIfAbsent(
                                new Key.Quota(new ClientQuotaEntity(one.entity())), _ -> new HashMap<>())
                        .put(one.quota(), Value.of(Quotas.text(one.value()))));
        return entities.entrySet().stream()
                .map(one -> Item.of(one.getKey(), one.getValue()))
                .toList();
    }

    @Override
    public void change(List<Change> changes, boolean dryRun) {
        for (List<Change> batch : Section.batches(changes, BATCH)) {
            var answers = admin.alterClientQuotas(
                            batch.stream().map(QuotaSection::alteration).toList(),
                            new AlterClientQuotasOptions().validateOnly(dryRun))
                    .values();
            batch.forEach(change -> remarks.attempt(change.item(), () -> result(Present.in(answers, entity(change)))));
        }
    }

    private static ClientQuotaEntity entity(Change change) {
        return ((Key.Quota) change.key()).entity();
    }

    private static ClientQuotaAlteration alteration(Change change) {
        return new ClientQuotaAlteration(
                entity(change),
                change.newSettings().entrySet().stream()
                        .map(one -> new ClientQuotaAlteration.Op(
                                one.getKey(),
                                one.getValue().map(Double::valueOf).orElse(null)))
                        .toList());
    }
}
