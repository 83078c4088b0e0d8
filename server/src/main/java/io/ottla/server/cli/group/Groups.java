package io.ottla.server.cli.group;

import io.ottla.admin.group.DescribedGroup;
import io.ottla.admin.group.GroupPositions;
import io.ottla.admin.group.GroupReset;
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
        described.ifPresent(found -> requireIdle(found, shared));
        return GroupPositions.read(
                admin, group, described.map(DescribedGroup::isShared).orElse(shared));
    }

    /** The failure that follows {@link GroupReset#denial}. */
    static CommandFailure denied() {
        return new CommandFailure("access denied; no offset was changed");
    }

    static void requireIdle(DescribedGroup group, boolean shared) {
        if (group.isActive()) {
            throw new CommandFailure("group '" + group.id() + "' is " + group.state() + " with "
                    + Words.count(group.members().size(), "member") + "; stop its consumers first");
        }
        if (shared && !group.isShared()) {
            throw new CommandFailure("group '" + group.id() + "' exists and is not a share group");
        }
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
