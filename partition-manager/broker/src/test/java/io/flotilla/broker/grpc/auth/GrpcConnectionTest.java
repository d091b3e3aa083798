package io.flotilla.broker.grpc.auth;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.broker.access.Security;
import io.flotilla.broker.config.listener.SecuritySettings;
import io.flotilla.metadata.access.Principal;
import io.flotilla.protocol.error.Refused;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GrpcConnectionTest {
    private static final int USERS_MAX = 1_000;

    @Test
    void shouldRefuseUsersPastTheLimitAndStillServeTheOthers() throws IOException {
        GrpcConnection connection = new GrpcConnection(new EmbeddedChannel(), new PreLoginReadLimit());
        try (Security security = Security.open(SecuritySettings.DEFAULT, 1, Optional::empty)) {
            for (int number = 0; number < 10 * USERS_MAX; number++) {
                Principal user = Principal.user("user-" + number);
                if (number < USERS_MAX) {
                    connection.countFor(user, security.sessions());
                } else {
                    assertThatThrownBy(() -> connection.countFor(user, security.sessions()))
                            .isInstanceOf(Refused.class)
                            .hasMessageContaining("1000 users have logged in");
                }
            }

            assertThatCode(() -> connection.countFor(Principal.user("user-0"), security.sessions()))
                    .doesNotThrowAnyException();
        }
    }
}
