package io.ottla.actors.journal;

import com.typesafe.config.Config;
import io.ottla.actors.journal.state.WriterLimits;
import io.ottla.actors.remote.NodeAddress;

/**
 * How this node writes the journal.
 *
 * @param here where this node is reached
 * @param standalone whether the journal serves any persistent actor and nobody tells it to take over
 * @param pace how voters are fed
 * @param appendPatienceMs after this long an append that is not committed ends the session
 * @param voters how the voters are kept as long as the node does not say otherwise
 */
record WriterSettings(
        NodeAddress here, boolean standalone, WriterLimits pace, long appendPatienceMs, VoterRules voters) {

    static WriterSettings of(Config journal, NodeAddress here) {
        return new WriterSettings(
                here,
                journal.getBoolean("standalone"),
                new WriterLimits(
                        journal.getDuration("idle-append-interval").toMillis(),
                        journal.getDuration("retry-interval").toMillis(),
                        journal.getBytes("append-bytes"),
                        journal.getBytes("compact-after-bytes")),
                journal.getDuration("append-timeout").toMillis(),
                new VoterRules(
                        journal.getInt("voters"),
                        journal.getDuration("replace-voter-after").toMillis()));
    }
}
