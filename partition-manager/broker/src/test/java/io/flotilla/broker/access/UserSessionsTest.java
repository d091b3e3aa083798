package io.flotilla.broker.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.metadata.access.Access;
import io.flotilla.metadata.access.AclAuthorizer;
import io.flotilla.metadata.access.Principal;
import io.flotilla.metadata.access.Quotas;
import io.flotilla.metadata.access.User;
import java.time.Duration;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class UserSessionsTest {
    private static final Principal ANN = Principal.user("ann");

    private final TreeMap<String, User> users = new TreeMap<>();
    private final AtomicLong nanos = new AtomicLong();
    private final UserSessions userSessions = new UserSessions(
            () -> new Access(new TreeMap<>(users), AclAuthorizer.NONE, Quotas.NONE), new AuditLog(), nanos::get);

    @Test
    void shouldRefuseALoginThatWasUnderWayWhenItsUserWent() {
        users.put("ann", new User("ann", new Passwords().keysOf("secret", true)));
        userSessions.closeDeletedUsers();

        users.clear();
        userSessions.closeDeletedUsers();

        assertThatThrownBy(() -> userSessions.open(ANN, () -> {})).hasMessageContaining("User:ann has been deleted");
        nanos.addAndGet(Duration.ofMinutes(1).toNanos());
        assertThat(userSessions.open(ANN, () -> {}))
                .as("of a certificate with that name")
                .isNotNull();
    }
}
