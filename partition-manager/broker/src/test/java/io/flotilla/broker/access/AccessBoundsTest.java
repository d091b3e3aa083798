package io.flotilla.broker.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.flotilla.metadata.access.Access;
import io.flotilla.metadata.access.AclAuthorizer;
import io.flotilla.metadata.access.Principal;
import io.flotilla.metadata.access.QuotaKey;
import io.flotilla.metadata.access.QuotaSubject;
import io.flotilla.metadata.access.Quotas;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Offers the tables behind logins and the audit log ten times what they hold. */
class AccessBoundsTest {
    private final Logger logger = (Logger) LoggerFactory.getLogger("flotilla.audit");
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final AuditLog auditLog = new AuditLog();
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final PasswordAuthenticator passwordAuthenticator =
            new PasswordAuthenticator(() -> Access.NONE, new Passwords(), auditLog, tasks::add, tasks::add);

    @BeforeEach
    void listen() {
        log.start();
        logger.addAppender(log);
        logger.setAdditive(false);
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(log);
        logger.setAdditive(true);
    }

    @Test
    void shouldCountRefusalsThatItDoesNotLogAndLogNewOnesLater() {
        IntStream.range(0, 10 * AuditLog.DISTINCT_MAX)
                .forEach(number -> auditLog.refused(AuditLog.Reason.RULE, "number " + number));
        auditLog.logSummary();
        auditLog.refused(AuditLog.Reason.RULE, "later");

        assertThat(log.list).hasSize(AuditLog.DISTINCT_MAX + 2);
        assertThat(log.list.get(AuditLog.DISTINCT_MAX).getFormattedMessage())
                .endsWith("count=" + 9 * AuditLog.DISTINCT_MAX);
        assertThat(log.list.get(AuditLog.DISTINCT_MAX + 1).getFormattedMessage())
                .isEqualTo("refused: later");
    }

    @Test
    void shouldRefuseLoginsPastEachLimitAndTakeThemAgainLater() {
        for (int round = 0; round < 2; round++) {
            assertThat(waitingOf(80, number -> passwordAuthenticator.byProof("ann", "host", false)))
                    .isEqualTo(8);
            assertThat(waitingOf(640, number -> passwordAuthenticator.byProof("user-" + number, "host", false)))
                    .isEqualTo(64);
            assertThat(waitingOf(40_960, number -> passwordAuthenticator.byProof("ann", "host-" + number, false)))
                    .isEqualTo(4_096);
        }
    }

    /** Returns how many of the logins were queued, and lets them end. */
    private long waitingOf(int count, IntFunction<CompletableFuture<Principal>> login) {
        List<CompletableFuture<Principal>> waiting = IntStream.range(0, count)
                .mapToObj(login)
                .filter(one -> !one.isDone())
                .toList();
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
        assertThat(waiting).allMatch(CompletableFuture::isCompletedExceptionally);
        return waiting.size();
    }

    @Test
    void shouldRefuseConnectionsPastAUsersQuotaUntilOneCloses() {
        Quotas quotas = Quotas.NONE.with(
                Map.of(new QuotaSubject(Optional.of("ann"), Optional.empty()), Map.of(QuotaKey.CONNECTIONS_MAX, 2L)));
        UserSessions userSessions =
                new UserSessions(() -> new Access(Access.NONE.users(), AclAuthorizer.NONE, quotas), auditLog, () -> 0);
        Principal ann = Principal.user("ann");
        List<UserSessions.Session> open = List.of(userSessions.open(ann, () -> {}), userSessions.open(ann, () -> {}));

        for (int attempt = 0; attempt < 20; attempt++) {
            assertThatThrownBy(() -> userSessions.open(ann, () -> {})).hasMessageContaining("connections_max");
        }

        open.get(0).close();
        assertThat(userSessions.open(ann, () -> {})).isNotNull();
    }
}
