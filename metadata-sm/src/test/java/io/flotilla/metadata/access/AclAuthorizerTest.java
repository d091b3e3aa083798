package io.flotilla.metadata.access;

import static io.flotilla.metadata.access.AccessFixtures.reading;
import static io.flotilla.metadata.access.Operation.ALL;
import static io.flotilla.metadata.access.Operation.READ;
import static io.flotilla.metadata.access.Operation.WRITE;
import static io.flotilla.metadata.access.Resource.Type.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The behavior that cannot be compared with Kafka's authorizer. */
class AclAuthorizerTest {
    private static final Principal ANN = Principal.user("ann");
    private static final Resource ORDERS = Resource.topic("orders");
    private static final String HOST = "192.0.2.1";

    @Test
    void shouldLetABrokerDoWhatEverybodyIsDenied() {
        AclAuthorizer aclAuthorizer = AclAuthorizer.of(List.of(new Acl("User:*", "*", ALL, TOPIC, "*", false, false)));

        assertThat(aclAuthorizer.permits(Principal.broker("1"), HOST, READ, ORDERS))
                .isTrue();
        assertThat(aclAuthorizer.permitsAny(Principal.broker("1"), HOST, WRITE, TOPIC))
                .isTrue();
        assertThat(aclAuthorizer.permits(Principal.user("Broker:1"), HOST, READ, ORDERS))
                .isFalse();
    }

    @Test
    void shouldLetWhoHasNotLoggedInDoNothing() {
        AclAuthorizer aclAuthorizer = AclAuthorizer.of(List.of(reading("*", "*"), reading("ANONYMOUS", "orders")));

        assertThat(aclAuthorizer.permits(ANN, HOST, READ, ORDERS)).isTrue();
        assertThat(aclAuthorizer.permits(Principal.ANONYMOUS, HOST, READ, ORDERS))
                .isFalse();
        assertThat(aclAuthorizer.permitsAny(Principal.ANONYMOUS, HOST, READ, TOPIC))
                .isFalse();
    }

    /** Kafka 4.3 overlooks the rules for all names here, denials too. */
    @Test
    void shouldHoldRulesForAllNamesForANameThatBeginsWithAStar() {
        Acl denial = new Acl("User:ann", "*", ALL, TOPIC, "*", false, false);
        AclAuthorizer aclAuthorizer = AclAuthorizer.of(List.of(reading("ann", "*a"), denial));

        assertThat(aclAuthorizer.findDecidingAcl(ANN, HOST, READ, Resource.topic("*a")))
                .contains(denial);
    }

    @Test
    void shouldNameTheDenialOrElseTheClosestRuleThatAllows() {
        Acl denial = new Acl("User:*", HOST, READ, TOPIC, "ord", true, false);
        AclAuthorizer aclAuthorizer = AclAuthorizer.of(List.of(reading("ann", "*"), reading("ann", "orders"), denial));

        assertThat(aclAuthorizer.findDecidingAcl(ANN, HOST, READ, ORDERS)).contains(denial);
        assertThat(aclAuthorizer.findDecidingAcl(ANN, "", READ, ORDERS)).contains(reading("ann", "orders"));
        assertThat(aclAuthorizer.findDecidingAcl(ANN, HOST, WRITE, ORDERS)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "::1, 0:0:0:0:0:0:0:1, true",
        "0:0:0:0:0:0:0:1, ::1, true",
        "2001:DB8::00a, 2001:db8:0:0:0:0:0:a, true",
        "fe80::1, fe80:0:0:0:0:0:0:1%eth0, true",
        "::ffff:192.0.2.1, 192.0.2.1, true",
        "1::, 1:0:0:0:0:0:0:0, true",
        "1::, 0:0:0:0:0:0:0:1, false",
        "::192.0.2.1, 192.0.2.1, false",
        "192.0.2.1, 192.0.2.10, false"
    })
    void shouldKnowAnAddressHoweverItIsSpelled(String ofRule, String ofCaller, boolean same) {
        AclAuthorizer aclAuthorizer =
                AclAuthorizer.of(List.of(new Acl("User:ann", ofRule, READ, TOPIC, "orders", false, true)));

        assertThat(IpAddress.isLiteral(ofRule)).isTrue();
        assertThat(aclAuthorizer.permits(ANN, ofCaller, READ, ORDERS)).isEqualTo(same);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "localhost",
                "192.0.2",
                "192.0.2.256",
                "192.0.2.01",
                "192.0.2.0/24",
                "192.0.2.1:9092",
                "192.0.2.1\n",
                "[::1]",
                "fe80::1%eth0",
                ":::",
                ":1",
                "1::2::3",
                "12345::",
                "1:2:3:4:5:6:7",
                "1:2:3:4::5:6:7:8",
                "192.0.2.1::"
            })
    void shouldTakeNothingElseForAnAddress(String text) {
        assertThat(IpAddress.isLiteral(text)).isFalse();
    }
}
