package io.flotilla.suite.security;

import io.flotilla.chaos.port.ClientKind;
import io.flotilla.client.ClientSecurity;
import io.flotilla.suite.security.SecuredCluster.Mode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The part {@code roll}: turns security on and off again by rolling restarts under load, as the manual describes. */
final class RollingSecurityChange {
    private static final String WOULD_REFUSE = "flotilla_access_would_refuse_total";
    private static final Duration WATCH = Duration.ofSeconds(3);

    private final SecuredCluster securedCluster;
    private final List<CheckedWorkload> running = new ArrayList<>();
    private long acknowledged;

    /** An action to run while a broker is stopped. */
    private interface Meanwhile {
        void run() throws IOException;
    }

    RollingSecurityChange(SecuredCluster securedCluster) {
        this.securedCluster = securedCluster;
    }

    String run() throws IOException {
        try {
            List<CheckedWorkload> plain = start("before", ClientSecurity.NONE);
            roll(Mode.OPTIONAL);
            List<CheckedWorkload> loggedIn = start("app", securedCluster.user("app"));
            finish(plain);
            requireNothingMoreWouldBeRefused();
            roll(Mode.REQUIRED);

            CertificateChecks certificates = new CertificateChecks(securedCluster);
            certificates.renew();
            CheckedWorkload.awaitProgress(running);
            long refused = securedCluster.metric("flotilla_access_refused_total");
            SecuredCluster.require(
                    refused == 0, "brokers have refused " + refused + " times without cause; see their logs");
            certificates.refuseClients();
            restart(CertificateChecks.BROKER, Mode.REQUIRED, certificates::refuseBrokers);
            certificates.requireRenewed();

            roll(Mode.OPTIONAL);
            plain = start("after", ClientSecurity.NONE);
            finish(loggedIn);
            roll(Mode.OFF);
            finish(plain);
            return "acknowledged=" + acknowledged;
        } finally {
            running.forEach(CheckedWorkload::close);
        }
    }

    private List<CheckedWorkload> start(String prefix, ClientSecurity security) throws IOException {
        int first = running.size();
        for (ClientKind kind : ClientKind.values()) {
            running.add(new CheckedWorkload(
                    prefix + "-" + ClientIdentity.nameOf(kind), new ClientIdentity(securedCluster, kind, security)));
        }
        CheckedWorkload.awaitProgress(running);
        return List.copyOf(running.subList(first, running.size()));
    }

    private void finish(List<CheckedWorkload> loads) {
        for (CheckedWorkload checkedWorkload : loads) {
            acknowledged += checkedWorkload.finish();
            running.remove(checkedWorkload);
        }
    }

    private void roll(Mode mode) throws IOException {
        for (int id : securedCluster.cluster.brokerIds()) {
            restart(id, mode, () -> {});
        }
        System.out.println("all brokers are " + mode + ", and all clients keep working");
    }

    private void restart(int id, Mode mode, Meanwhile meanwhile) throws IOException {
        securedCluster.metric("flotilla_"); // saves this process's metrics for the secret scan
        running.forEach(checkedWorkload -> checkedWorkload.recordRestart("armed", id));
        securedCluster.cluster.stop(id);
        meanwhile.run();
        securedCluster.configure(id, mode, securedCluster.keys);
        securedCluster.cluster.start(id);
        securedCluster.awaitHealthy();
        for (String phase : List.of("verified", "disarmed")) {
            running.forEach(checkedWorkload -> checkedWorkload.recordRestart(phase, id));
        }
        CheckedWorkload.awaitProgress(running);
    }

    private void requireNothingMoreWouldBeRefused() throws IOException {
        long before = securedCluster.metric(WOULD_REFUSE);
        SecuredCluster.require(before > 0, WOULD_REFUSE + " has not counted the clients that spoke plain text");
        for (Instant end = Instant.now().plus(WATCH); Instant.now().isBefore(end); ) {
            CheckedWorkload.awaitProgress(running);
        }
        long after = securedCluster.metric(WOULD_REFUSE);
        SecuredCluster.require(
                after == before, WOULD_REFUSE + " went from " + before + " to " + after + " without plain clients");
        System.out.println(WOULD_REFUSE + " stays at " + after + " since the plain clients have gone");
    }
}
