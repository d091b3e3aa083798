package io.flotilla.chaos.security;

import io.flotilla.chaos.port.ClientKind;
import io.flotilla.chaos.security.Stage.Mode;
import io.flotilla.client.ClientSecurity;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** This part closes a cluster under load and opens it again, one broker after the other, as the manual says. */
final class Roll {
    private static final String WOULD_REFUSE = "flotilla_access_would_refuse_total";
    private static final Duration WATCH = Duration.ofSeconds(3);

    private final Stage stage;
    private final List<Load> running = new ArrayList<>();
    private long acknowledged;

    /** This is done while a broker is stopped. */
    private interface Meanwhile {
        void run() throws IOException;
    }

    Roll(Stage stage) {
        this.stage = stage;
    }

    String run() throws IOException {
        try {
            List<Load> plain = start("before", ClientSecurity.NONE);
            roll(Mode.OPTIONAL);
            List<Load> loggedIn = start("app", stage.user("app"));
            finish(plain);
            requireNothingMoreWouldBeRefused();
            roll(Mode.REQUIRED);

            CertificateTrials certificates = new CertificateTrials(stage);
            certificates.renew();
            Load.awaitProgress(running);
            long refused = stage.metric("flotilla_access_refused_total");
            Stage.require(
                    refused == 0, "brokers have refused " + refused + " times where all was right; see their logs");
            certificates.refuseClients();
            restart(CertificateTrials.BROKER, Mode.REQUIRED, certificates::refuseBrokers);
            certificates.requireRenewed();

            roll(Mode.OPTIONAL);
            plain = start("after", ClientSecurity.NONE);
            finish(loggedIn);
            roll(Mode.OFF);
            finish(plain);
            return "acknowledged=" + acknowledged;
        } finally {
            running.forEach(Load::close);
        }
    }

    private List<Load> start(String prefix, ClientSecurity security) throws IOException {
        int first = running.size();
        for (ClientKind kind : ClientKind.values()) {
            running.add(new Load(prefix + "-" + Caller.nameOf(kind), new Caller(stage, kind, security)));
        }
        Load.awaitProgress(running);
        return List.copyOf(running.subList(first, running.size()));
    }

    private void finish(List<Load> loads) {
        for (Load load : loads) {
            acknowledged += load.finish();
            running.remove(load);
        }
    }

    private void roll(Mode mode) throws IOException {
        for (int id : stage.cluster.brokerIds()) {
            restart(id, mode, () -> {});
        }
        System.out.println("all brokers are " + mode + ", and all clients go on");
    }

    private void restart(int id, Mode mode, Meanwhile meanwhile) throws IOException {
        stage.metric("flotilla_"); // keeps the pages of this life
        running.forEach(load -> load.note("armed", id));
        stage.cluster.stop(id);
        meanwhile.run();
        stage.configure(id, mode, stage.keys);
        stage.cluster.start(id);
        stage.awaitHealthy();
        for (String phase : List.of("verified", "disarmed")) {
            running.forEach(load -> load.note(phase, id));
        }
        Load.awaitProgress(running);
    }

    private void requireNothingMoreWouldBeRefused() throws IOException {
        long before = stage.metric(WOULD_REFUSE);
        Stage.require(before > 0, WOULD_REFUSE + " has not counted the clients that spoke plain text");
        for (Instant end = Instant.now().plus(WATCH); Instant.now().isBefore(end); ) {
            Load.awaitProgress(running);
        }
        long after = stage.metric(WOULD_REFUSE);
        Stage.require(
                after == before, WOULD_REFUSE + " went from " + before + " to " + after + " without plain clients");
        System.out.println(WOULD_REFUSE + " stays at " + after + " since the plain clients have gone");
    }
}
