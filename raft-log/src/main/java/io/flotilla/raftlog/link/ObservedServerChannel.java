package io.flotilla.raftlog.link;

import io.netty.channel.Channel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.util.List;

/** A server channel that reports the connections it accepts to a {@link LinkObserver}. */
public final class ObservedServerChannel extends NioServerSocketChannel {
    private final LinkObserver watch;

    public ObservedServerChannel(LinkObserver watch) {
        this.watch = watch;
    }

    @Override
    protected int doReadMessages(List<Object> accepted) throws Exception {
        int before = accepted.size();
        int count = super.doReadMessages(accepted);
        for (Object channel : accepted.subList(before, accepted.size())) {
            LinkHandler.watch((Channel) channel, watch, false);
        }
        return count;
    }
}
