package io.flotilla.broker.access;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.flotilla.broker.config.listener.SecurityMode;
import io.flotilla.metadata.access.AclAuthorizer;
import io.flotilla.metadata.access.Operation;
import io.flotilla.metadata.access.Principal;
import io.flotilla.metadata.access.Resource;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class AuditLogTest {
    private static final Requester ANN = new Requester(Principal.user("ann"), "10.0.0.1", "");

    private final Logger logger = (Logger) LoggerFactory.getLogger("flotilla.audit");
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final AuditLog auditLog = new AuditLog();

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

    private List<String> lines() {
        return log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }

    private Authorizer authorizerWith(SecurityMode mode) {
        return new Authorizer(mode, () -> AclAuthorizer.NONE, auditLog);
    }

    @Test
    void shouldTellEqualRefusalsOnceAndThenTheirCount() {
        for (int i = 0; i < 4; i++) {
            assertThat(authorizerWith(SecurityMode.REQUIRED).authorize(ANN, Operation.READ, Resource.topic("orders")))
                    .isPresent();
        }
        auditLog.logSummary();
        auditLog.logSummary();

        assertThat(lines())
                .containsExactly(
                        "refused: User:ann may not Read topic 'orders' host=10.0.0.1",
                        "refused: User:ann may not Read topic 'orders' host=10.0.0.1 count=3");
    }

    @Test
    void shouldLetPassAndTellWhatAClosedBrokerWouldRefuse() {
        Authorizer optional = authorizerWith(SecurityMode.OPTIONAL);

        assertThat(optional.authorize(ANN, Operation.READ, Resource.group("g"))).isEmpty();
        assertThat(optional.checkAuthenticated(new Requester(Principal.ANONYMOUS, "10.0.0.2", "app"), false))
                .isEmpty();
        assertThat(optional.authorizeAdministration(ANN, Operation.ALTER)).isPresent();

        assertThat(lines())
                .containsExactly(
                        "would be refused: User:ann may not Read group 'g' host=10.0.0.1",
                        "would be refused: a client in plain text host=10.0.0.2 client=app",
                        "refused: User:ann may not Alter the cluster host=10.0.0.1");
    }

    @Test
    void shouldBoundItsLines() {
        IntStream.range(0, AuditLog.DISTINCT_MAX + 7)
                .forEach(each -> auditLog.refused(AuditLog.Reason.RULE, "number " + each));
        auditLog.refused(AuditLog.Reason.LOGIN, "another kind");
        auditLog.logSummary();

        assertThat(lines())
                .hasSize(AuditLog.DISTINCT_MAX + 2)
                .contains("refused: another kind")
                .last()
                .asString()
                .endsWith("count=7");
    }

    @Test
    void shouldKeepACallersTextOnItsLineAndOutOfTheShell() {
        String message = authorizerWith(SecurityMode.REQUIRED)
                .authorize(ANN, Operation.READ, Resource.group("a'; rm x\n\u001b[2J"))
                .orElseThrow()
                .getMessage();

        assertThat(message).endsWith("`flotilla acl grant ann --group 'a'\\''; rm x\\u000a\\u001b[2J'`");
        assertThat(lines()).singleElement().asString().doesNotContain("\n", "\u001b");
    }
}
