package io.flotilla.metadata.core;

import static io.flotilla.metadata.access.AccessFixtures.READY;
import static io.flotilla.metadata.access.AccessFixtures.client;
import static io.flotilla.metadata.access.AccessFixtures.keys;
import static io.flotilla.metadata.access.AccessFixtures.pair;
import static io.flotilla.metadata.access.AccessFixtures.reading;
import static io.flotilla.metadata.access.AccessFixtures.user;
import static io.flotilla.metadata.access.QuotaKey.CONNECTIONS_MAX;
import static io.flotilla.metadata.access.QuotaKey.PRODUCER_BYTE_RATE;
import static io.flotilla.metadata.access.ScramMechanism.SHA_256;
import static io.flotilla.metadata.access.ScramMechanism.SHA_512;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.flotilla.metadata.Fixtures;
import io.flotilla.metadata.Limits;
import io.flotilla.metadata.MetadataCommand.ChangeAccess;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome.Rejected;
import io.flotilla.metadata.access.Access;
import io.flotilla.metadata.access.AccessChange;
import io.flotilla.metadata.access.AccessChange.ChangeAcls;
import io.flotilla.metadata.access.AccessChange.ChangeQuota;
import io.flotilla.metadata.access.AccessChange.DeleteUser;
import io.flotilla.metadata.access.AccessChange.SetUser;
import io.flotilla.metadata.access.Acl;
import io.flotilla.metadata.access.AclAuthorizer;
import io.flotilla.metadata.access.Operation;
import io.flotilla.metadata.access.QuotaKey;
import io.flotilla.metadata.access.QuotaSubject;
import io.flotilla.metadata.access.Quotas;
import io.flotilla.metadata.access.Resource;
import io.flotilla.metadata.access.ScramKeys;
import io.flotilla.metadata.access.User;
import io.flotilla.metadata.store.ImageFormat;
import io.flotilla.protocol.error.ErrorCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class AccessRulesTest {
    private static final ScramKeys KEYS = keys(SHA_256, 1);
    private static final String TOO_LONG = "n".repeat(256);

    @Test
    void shouldAskForAnUpgradeBelowTheFourthLevel() {
        Rejected rejected = rejected(READY.withFeatureLevel(3), password("ann", KEYS));

        assertThat(rejected.code()).isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
        assertThat(rejected.message()).contains("feature level 4", "is at 3", "flotilla cluster upgrade");
    }

    @Test
    void shouldReplaceAPasswordOnlyIfAskedTo() {
        MetadataImage image = after(READY, password("ann", KEYS));
        ScramKeys other = keys(SHA_256, 2);

        assertThat(after(image, password("ann", KEYS))).isSameAs(image);
        assertThat(rejected(image, password("ann", other)).code()).isEqualTo(ErrorCode.CONFLICT);
        assertThat(rejected(image, new SetUser("ann", Map.of(SHA_512, keys(SHA_512, 1)), Set.of(), false))
                        .code())
                .isEqualTo(ErrorCode.CONFLICT);
        assertThat(after(image, new SetUser("ann", Map.of(SHA_256, other), Set.of(), true))
                        .access()
                        .users())
                .containsEntry("ann", new User("ann", Map.of(SHA_256, other)));
    }

    @Test
    void shouldKeepTheOtherMechanismAndForgetAUserWithoutKeys() {
        ScramKeys longer = keys(SHA_512, 1);
        MetadataImage both = after(
                READY,
                password("ann", KEYS),
                new SetUser("ann", Map.of(SHA_512, longer), Set.of(), true),
                adding(reading("ann", "orders")));

        MetadataImage none = after(both, new SetUser("ann", Map.of(), Set.of(SHA_256, SHA_512), true));

        assertThat(both.access().users()).containsEntry("ann", new User("ann", Map.of(SHA_256, KEYS, SHA_512, longer)));
        assertThat(none.access().users()).isEmpty();
        assertThat(none.access().acls().all()).containsExactly(reading("ann", "orders"));
    }

    @Test
    void shouldDeleteAUserWithWhatNamesItAndNothingElse() {
        MetadataImage others = after(
                READY,
                password("anna", KEYS),
                adding(reading("anna", "ann"), reading("*", "orders")),
                limit(client("ann"), PRODUCER_BYTE_RATE, 1),
                limit(user(""), CONNECTIONS_MAX, 1));
        MetadataImage all = after(
                others,
                password("ann", KEYS),
                adding(reading("ann", "orders"), reading("CN=a:b", "orders")),
                limit(user("ann"), CONNECTIONS_MAX, 1),
                limit(pair("ann", "app"), PRODUCER_BYTE_RATE, 1));

        MetadataImage left = after(all, new DeleteUser("ann"), new DeleteUser("CN=a:b"));

        assertThat(left.access()).isEqualTo(others.access());
    }

    @Test
    void shouldChangeSomeLimitsAndForgetASubjectWithoutAny() {
        MetadataImage both =
                after(READY, limit(user("ann"), CONNECTIONS_MAX, 5), limit(user("ann"), PRODUCER_BYTE_RATE, 1_000));

        MetadataImage one = after(both, new ChangeQuota(user("ann"), Map.of(), Set.of(PRODUCER_BYTE_RATE)));
        MetadataImage none = after(one, new ChangeQuota(user("ann"), Map.of(), Set.of(CONNECTIONS_MAX)));

        assertThat(one.access().quotas().all()).isEqualTo(Map.of(user("ann"), Map.of(CONNECTIONS_MAX, 5L)));
        assertThat(none.access().quotas().isEmpty()).isTrue();
    }

    @Test
    void shouldKeepTheVersionIfThereIsNothingToRemove() {
        MetadataImage after = after(
                READY,
                new DeleteUser("ann"),
                new SetUser("ann", Map.of(), Set.of(SHA_256), false),
                new ChangeAcls(List.of(), List.of(reading("ann", ""))),
                new ChangeQuota(client("app"), Map.of(), Set.of(CONNECTIONS_MAX)));

        assertThat(after).isSameAs(READY);
    }

    static Stream<Arguments> badChanges() {
        byte[] key = KEYS.storedKey();
        Acl acl = reading("ann", "orders");
        return Stream.of(
                arguments(password("", KEYS), "name is empty"),
                arguments(password("*", KEYS), "'*' means every user"),
                arguments(password("ANONYMOUS", KEYS), "have not logged in"),
                arguments(password("User:ann", KEYS), "'User:ann' has a colon"),
                arguments(password("a\u001b[2J\n", KEYS), "'a\\x1b[2J\\x0a' has a control character"),
                arguments(password(TOO_LONG, KEYS), "n...' has 256 characters; use at most 255"),
                arguments(password("ann", ScramKeys.ofStored(key, key, key, 4_095)), "4095 iterations"),
                arguments(password("ann", ScramKeys.ofStored(key, key, key, 16_385)), "use 4096 to 16384"),
                arguments(password("ann", ScramKeys.ofStored(new byte[0], key, key, 4_096)), "salt of 0 bytes"),
                arguments(password("ann", ScramKeys.ofStored(new byte[129], key, key, 4_096)), "use 1 to 128"),
                arguments(password("ann", keys(SHA_512, 1)), "do not have 32 bytes"),
                arguments(new SetUser("ann", Map.of(SHA_256, KEYS), Set.of(SHA_256), true), "both set and removed"),
                arguments(new DeleteUser("*"), "'*' means every user"),
                arguments(new DeleteUser(""), "name is empty"),
                arguments(adding(acl, rule("ann", "*", Resource.Type.TOPIC)), "'ann' does not begin with 'User:'"),
                arguments(adding(reading("", "orders")), "name is empty"),
                arguments(adding(reading("ANONYMOUS", "orders")), "have not logged in"),
                arguments(
                        adding(rule("User:ann", "localhost", Resource.Type.TOPIC)), "'localhost' is not an IP address"),
                arguments(adding(rule("User:ann", "*", Resource.Type.CLUSTER)), "call it 'kafka-cluster'"),
                arguments(adding(reading("ann", "")), "empty resource name"),
                arguments(adding(reading("ann", TOO_LONG)), "256 characters"),
                arguments(new ChangeAcls(List.of(acl), List.of(acl)), "both set and removed"),
                arguments(
                        limit(new QuotaSubject(Optional.empty(), Optional.empty()), CONNECTIONS_MAX, 1), "no subject"),
                arguments(limit(user("*"), CONNECTIONS_MAX, 1), "default user"),
                arguments(limit(user(TOO_LONG), CONNECTIONS_MAX, 1), "256 characters"),
                arguments(limit(client(TOO_LONG), PRODUCER_BYTE_RATE, 1), "256 characters"),
                arguments(limit(pair("ann", ""), CONNECTIONS_MAX, 1), "without a client id"),
                arguments(limit(user("ann"), PRODUCER_BYTE_RATE, 0), "producer_byte_rate 0 is not positive"),
                arguments(
                        new ChangeQuota(user("ann"), Map.of(CONNECTIONS_MAX, 1L), Set.of(CONNECTIONS_MAX)),
                        "both set and removed"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("badChanges")
    void shouldRefuseABadChangeAsAWhole(AccessChange change, String message) {
        Rejected rejected = rejected(READY, change);

        assertThat(rejected.code()).isEqualTo(ErrorCode.INVALID_REQUEST);
        assertThat(rejected.message()).contains(message);
    }

    @Test
    void shouldTakeWhatIsJustWithinTheBoundsAsItIsGiven() {
        String name = "n".repeat(255);
        ScramKeys largest = ScramKeys.ofStored(new byte[128], KEYS.storedKey(), KEYS.serverKey(), 16_384);
        Acl acl = new Acl("User:" + name, "2001:DB8::1", Operation.ALL, Resource.Type.GROUP, name, true, false);

        Access access = after(READY, password(name, largest), adding(acl)).access();

        assertThat(access.users()).containsOnlyKeys(name);
        assertThat(access.acls().all()).containsExactly(acl);
    }

    @Test
    void shouldKeepTheFirstOfTenTimesTheAclsThatFit() {
        int perChange = 2_500;
        MetadataImage image = READY;
        List<Acl> accepted = new ArrayList<>();

        for (int offered = 0; offered < 10 * Limits.ACLS_MAX; offered += perChange) {
            String name = "user-" + offered;
            List<Acl> rules = IntStream.range(0, perChange)
                    .mapToObj(n -> reading(name, "t" + n))
                    .toList();
            AccessChange change = new ChangeAcls(rules, List.of());
            if (offered < Limits.ACLS_MAX) {
                image = after(image, change);
                accepted.addAll(rules);
            } else {
                assertThat(rejected(image, change).message()).contains("12500 rules", "can hold 10000");
            }
        }

        assertThat(image.access().acls().all())
                .isEqualTo(accepted.stream().sorted().toList());
    }

    @Test
    void shouldTakeNoMoreWhenFullButStillChangeWhatIsThere() {
        MetadataImage full = full();

        assertThat(rejected(full, password("ann", KEYS)).message()).contains("10001 users", "can hold 10000");
        assertThat(rejected(full, adding(reading("ann", "orders"))).message()).contains("10001 rules");
        assertThat(rejected(full, limit(user("ann"), CONNECTIONS_MAX, 1)).message())
                .contains("10001 quotas");
        MetadataImage changed = after(
                full,
                new SetUser("user-0", Map.of(SHA_256, keys(SHA_256, 2)), Set.of(), true),
                new ChangeAcls(List.of(reading("ann", "orders")), List.of(reading("user-0", "orders"))),
                limit(user("user-0"), CONNECTIONS_MAX, 2));
        assertThat(changed.version()).isEqualTo(full.version() + 3);
        assertThat(ImageFormat.encode(changed).length).isLessThan(4 << 20);
    }

    private static MetadataImage full() {
        SortedMap<String, User> users = new TreeMap<>();
        List<Acl> rules = new ArrayList<>();
        Map<QuotaSubject, Map<QuotaKey, Long>> quotas = new HashMap<>();
        for (int n = 0; n < 10_000; n++) {
            String name = "user-" + n;
            users.put(name, new User(name, Map.of(SHA_256, KEYS, SHA_512, keys(SHA_512, 1))));
            rules.add(reading(name, "orders"));
            quotas.put(user(name), Map.of(CONNECTIONS_MAX, 1L));
        }
        return READY.with(new Access(users, AclAuthorizer.of(rules), Quotas.NONE.with(quotas)));
    }

    private static AccessChange password(String name, ScramKeys keys) {
        return new SetUser(name, Map.of(SHA_256, keys), Set.of(), false);
    }

    private static AccessChange adding(Acl... rules) {
        return new ChangeAcls(List.of(rules), List.of());
    }

    private static Acl rule(String principal, String host, Resource.Type type) {
        return new Acl(principal, host, Operation.ALTER, type, "*", false, true);
    }

    private static AccessChange limit(QuotaSubject subject, QuotaKey key, long value) {
        return new ChangeQuota(subject, Map.of(key, value), Set.of());
    }

    private static MetadataImage after(MetadataImage before, AccessChange... changes) {
        return Fixtures.imageAfter(
                before, Stream.of(changes).map(ChangeAccess::new).toArray(ChangeAccess[]::new));
    }

    private static Rejected rejected(MetadataImage image, AccessChange change) {
        return Fixtures.rejected(image, new ChangeAccess(change));
    }
}
