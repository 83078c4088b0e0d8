package io.ottla.protocol.net;

import io.netty.channel.Channel;
import io.ottla.actors.time.Uptime;
import io.ottla.protocol.quota.ConnectionRates;
import java.net.InetAddress;
import java.util.concurrent.TimeUnit;

/** Applies {@link ConnectionRates} to an accepted channel. Runs on the channel's event loop. */
final class ConnectionGate {
    private ConnectionGate() {}

    /**
     * Serves a channel now or later, or closes it unread if its address is over its rate. While channels wait to be
     * served, their listener accepts no others.
     *
     * @param serve builds the channel's pipeline
     */
    static void admit(ConnectionRates rates, Channel channel, String listener, InetAddress address, Runnable serve) {
        long closeInMs = rates.chargeAddress(address, Uptime.ms());
        if (closeInMs > 0) {
            hold(channel, closeInMs, () -> {
                var _ = channel.close();
            });
            return;
        }
        long serveInMs = rates.chargeListener(listener, Uptime.ms());
        if (serveInMs == 0) {
            serve.run();
            return;
        }
        channel.parent().config().setAutoRead(false);
        hold(channel, serveInMs, () -> {
            if (!rates.isPaused(listener, Uptime.ms())) {
                channel.parent().config().setAutoRead(true);
            }
            if (channel.isActive()) {
                channel.config().setAutoRead(true);
                serve.run();
                // The channel became active before it had handlers.
                channel.pipeline().fireChannelActive();
            }
        });
    }

    private static void hold(Channel channel, long delayMs, Runnable then) {
        channel.config().setAutoRead(false);
        var _ = channel.eventLoop().schedule(then, delayMs, TimeUnit.MILLISECONDS);
    }
}
