package io.ottla.server.cli.group;

import io.ottla.clients.admin.DescribedGroup;
import io.ottla.clients.admin.GroupPositions;
import io.ottla.server.cli.command.Await;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.options.Proposals;
import io.ottla.server.cli.output.Words;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;

/** Group queries that several commands share. */
final class Groups {
    private Groups() {}

    /** The group of that name, of whatever kind. */
    static DescribedGroup existing(ClusterOptions cluster, Admin admin, String group) {
        return DescribedGroup.find(admin, group).orElseThrow(() -> unknown(cluster, group));
    }

    /**
     * The offsets of a group that has no members. A member would overwrite a new offset with its own at its next commit.
     *
     * @param shared whether it must be a share group, also if it does not exist yet
     */
    static GroupPositions ofIdle(Admin admin, String group, boolean shared) {
        Optional<DescribedGroup> described = DescribedGroup.find(admin, group).filter(found -> !found.isDead());
        described.ifPresent(found -> {
            if (found.isActive()) {
                throw new CommandFailure("group '" + group + "' is " + found.state() + " with "
                        + Words.count(found.members().size(), "member") + "; stop its consumers first");
            }
            if (shared && !found.isShared()) {
                throw new CommandFailure("group '" + group + "' exists and is not a share group");
            }
        });
        return GroupPositions.read(
                admin, group, described.map(DescribedGroup::isShared).orElse(shared));
    }

    /** The failure of a command that was given a group that is not there. */
    static CommandFailure unknown(ClusterOptions cluster, String group) {
        String proposal = Proposals.fromCluster(
                cluster,
                admin -> Await.result(admin.listGroups().valid()).stream()
                        .map(GroupListing::groupId)
                        .toList(),
                group);
        return new CommandFailure("group '" + group + "' does not exist;" + proposal + " list the groups with: "
                + cluster.command("group", "list"));
    }
}
