package io.flotilla.protocol.dial;

import io.flotilla.protocol.address.HostPort;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.ProxiedSocketAddress;
import io.grpc.Status;
import io.grpc.StatusOr;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Finds all addresses of one broker, which its channel then tries in their order.
 *
 * <p>Threading: confined to the channel's synchronization context; names are looked up on its offload executor.
 */
final class BrokerResolver extends NameResolver {
    /** This variable configures a proxy for gRPC only, so it applies to brokers too. */
    private static final String PROXY_VARIABLE = "GRPC_PROXY_EXP";

    private final HostPort broker;
    private final HostLookup lookup;
    private final Args args;
    private final Executor offload;
    private @Nullable Listener2 listener;
    private boolean lookingUp;

    BrokerResolver(HostPort broker, HostLookup lookup, Args around) {
        this.broker = broker;
        this.lookup = lookup;
        this.args = around;
        this.offload = Objects.requireNonNull(around.getOffloadExecutor(), "channels have an offload executor");
    }

    @Override
    public String getServiceAuthority() {
        return broker.toString();
    }

    @Override
    public void start(Listener2 hearing) {
        listener = hearing;
        lookUp();
    }

    @Override
    public void refresh() {
        lookUp();
    }

    private void lookUp() {
        if (lookingUp || listener == null) {
            return;
        }
        lookingUp = true;
        offload.execute(() -> {
            StatusOr<List<EquivalentAddressGroup>> found = addresses();
            args.getSynchronizationContext().execute(() -> report(found));
        });
    }

    private void report(StatusOr<List<EquivalentAddressGroup>> found) {
        lookingUp = false;
        Listener2 hearing = listener;
        if (hearing != null) {
            hearing.onResult2(
                    ResolutionResult.newBuilder().setAddressesOrError(found).build());
        }
    }

    private StatusOr<List<EquivalentAddressGroup>> addresses() {
        try {
            if (System.getenv(PROXY_VARIABLE) != null) {
                ProxiedSocketAddress proxied = args.getProxyDetector()
                        .proxyFor(InetSocketAddress.createUnresolved(broker.host(), broker.port()));
                if (proxied != null) {
                    return StatusOr.fromValue(List.of(new EquivalentAddressGroup(proxied)));
                }
            }
            return StatusOr.fromValue(Arrays.stream(lookup.all(broker.host()))
                    .<SocketAddress>map(address -> new InetSocketAddress(address, broker.port()))
                    .map(EquivalentAddressGroup::new)
                    .toList());
        } catch (UnknownHostException unknown) {
            return StatusOr.fromStatus(Status.UNAVAILABLE
                    .withDescription("host " + broker.host()
                            + " is unknown to this machine: correct the name, or its entry in DNS")
                    .withCause(unknown));
        } catch (IOException noProxy) {
            return StatusOr.fromStatus(Status.UNAVAILABLE
                    .withDescription("no proxy can be found for " + broker + " though " + PROXY_VARIABLE + " is set")
                    .withCause(noProxy));
        }
    }

    @Override
    public void shutdown() {
        listener = null;
    }
}
