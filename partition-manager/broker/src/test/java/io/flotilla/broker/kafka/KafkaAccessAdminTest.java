package io.flotilla.broker.kafka;

import static io.flotilla.broker.kafka.SecuredKafka.errorsIn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.broker.kafka.codec.Api;
import io.flotilla.thirdparty.kafka.common.compress.Compression;
import io.flotilla.thirdparty.kafka.common.message.ApiVersionsRequestData;
import io.flotilla.thirdparty.kafka.common.message.FetchResponseData;
import io.flotilla.thirdparty.kafka.common.message.ProduceResponseData;
import io.flotilla.thirdparty.kafka.common.message.SaslHandshakeRequestData;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import io.flotilla.thirdparty.kafka.common.record.internal.MemoryRecords;
import io.flotilla.thirdparty.kafka.common.record.internal.SimpleRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterClientQuotasOptions;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.DuplicateResourceException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.ResourceNotFoundException;
import org.apache.kafka.common.errors.UnacceptableCredentialException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.quota.ClientQuotaFilterComponent;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Kafka's tools administer users, rules and quotas, here on a broker that still serves plain text as well. */
class KafkaAccessAdminTest {
    private static final String WRITE_RATE = "producer_byte_rate";
    private static final String READ_RATE = "consumer_byte_rate";

    private static SecuredKafka kafka;
    private static Admin root;
    private static SampleRequests samples;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        kafka = new SecuredKafka(directory, "optional");
        root = kafka.root();
        samples = new SampleRequests(kafka.create(SampleRequests.TOPIC));
    }

    @AfterAll
    static void stop() {
        kafka.close();
    }

    private static AclBinding rule(String principal, String topic, PatternType pattern, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, pattern),
                new AccessControlEntry(principal, "*", AclOperation.READ, permission));
    }

    private static AclBindingFilter rulesOf(String principal, @Nullable String topic, PatternType pattern) {
        return new AclBindingFilter(
                new ResourcePatternFilter(ResourceType.ANY, topic, pattern),
                new AccessControlEntryFilter(principal, null, AclOperation.ANY, AclPermissionType.ANY));
    }

    @Test
    void shouldAddFindAndRemoveRules() throws Exception {
        AclBinding named = rule("User:ann", "paid", PatternType.LITERAL, AclPermissionType.ALLOW);
        AclBinding prefixed = rule("User:ann", "pa", PatternType.PREFIXED, AclPermissionType.DENY);
        AclBinding other = rule("User:ann", "sent", PatternType.LITERAL, AclPermissionType.ALLOW);
        AclBindingFilter all = rulesOf("User:ann", null, PatternType.ANY);

        root.createAcls(List.of(named, prefixed, other)).all().get();

        assertThat(root.describeAcls(all).values().get()).containsOnly(named, prefixed, other);
        assertThat(root.describeAcls(rulesOf("User:ann", "paid", PatternType.ANY))
                        .values()
                        .get())
                .containsOnly(named);
        assertThat(root.deleteAcls(List.of(rulesOf("User:ann", "paid", PatternType.MATCH)))
                        .all()
                        .get())
                .containsOnly(named, prefixed);
        assertThat(root.describeAcls(all).values().get()).containsOnly(other);
    }

    @Test
    void shouldAddTheGoodRulesBesideABadOne() throws Exception {
        AclBinding good = rule("User:bob", "paid", PatternType.LITERAL, AclPermissionType.ALLOW);
        AclBinding bad = rule("bob", "paid", PatternType.LITERAL, AclPermissionType.ALLOW);

        var results = root.createAcls(List.of(bad, good));

        assertThatThrownBy(results.all()::get).hasCauseInstanceOf(InvalidRequestException.class);
        assertThat(root.describeAcls(AclBindingFilter.ANY).values().get())
                .contains(good)
                .doesNotContain(bad);
    }

    @Test
    void shouldServePlainTextButLetItNeitherLogInNorAdminister() throws Exception {
        try (WireKafka client = new WireKafka(kafka.port())) {
            assertThat(errorsIn(client.ask(new SaslHandshakeRequestData().setMechanism("PLAIN"), 1)))
                    .containsOnly(Errors.ILLEGAL_SASL_STATE);
            assertThat(errorsIn(client.ask(samples.of(Api.CREATE_TOPICS, 7), 7)))
                    .isEmpty();
            for (Api api : List.of(
                    Api.CREATE_ACLS, Api.DELETE_ACLS, Api.ALTER_CLIENT_QUOTAS, Api.ALTER_USER_SCRAM_CREDENTIALS)) {
                assertThat(errorsIn(client.ask(samples.of(api, api.newest()), api.newest())))
                        .containsOnly(Errors.CLUSTER_AUTHORIZATION_FAILED);
            }
        }
    }

    private static void alter(UserScramCredentialAlteration alteration) throws Exception {
        root.alterUserScramCredentials(List.of(alteration)).all().get();
    }

    @Test
    void shouldMakeDescribeAndRemoveAUser() throws Exception {
        var keys = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096);
        var removal = new UserScramCredentialDeletion("cat", ScramMechanism.SCRAM_SHA_512);

        alter(new UserScramCredentialUpsertion("cat", keys, "cat's secret"));

        assertThat(root.describeUserScramCredentials().description("cat").get().credentialInfos())
                .containsOnly(keys);
        for (String mechanism : List.of("SCRAM-SHA-512", "PLAIN")) {
            try (Admin cat = Admin.create(kafka.byPassword(mechanism, "cat", "cat's secret"))) {
                assertThatThrownBy(cat.describeAcls(AclBindingFilter.ANY).values()::get)
                        .hasCauseInstanceOf(ClusterAuthorizationException.class)
                        .hasMessageContaining("cat");
            }
        }

        alter(removal);

        assertThat(root.describeUserScramCredentials().users().get()).doesNotContain("cat");
        assertThatThrownBy(() -> alter(removal)).hasCauseInstanceOf(ResourceNotFoundException.class);
    }

    @Test
    void shouldRefuseKeysOfTooFewIterations() {
        var weak = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 1);

        assertThatThrownBy(() -> alter(new UserScramCredentialUpsertion("dan", weak, "dan's secret")))
                .hasCauseInstanceOf(UnacceptableCredentialException.class);
    }

    @Test
    void shouldAnswerOddRequestsForUsersAndQuotasAsKafkaDoes() throws Exception {
        var ipAndUser = ClientQuotaFilter.contains(List.of(
                ClientQuotaFilterComponent.ofEntityType("ip"), ClientQuotaFilterComponent.ofEntityType("user")));
        var noType = ClientQuotaFilter.contains(List.of(ClientQuotaFilterComponent.ofEntityType("")));

        limit(new ClientQuotaEntity(Map.of("user", "gil")), "request_percentage", null);

        assertThatThrownBy(() -> quotas(ipAndUser)).hasCauseInstanceOf(InvalidRequestException.class);
        assertThatThrownBy(() -> quotas(noType)).hasCauseInstanceOf(InvalidRequestException.class);
        assertThatThrownBy(() -> root.describeUserScramCredentials(List.of("gil", "gil"))
                        .description("gil")
                        .get())
                .hasCauseInstanceOf(DuplicateResourceException.class);
    }

    private static void limit(ClientQuotaEntity whom, String key, @Nullable Double value) throws Exception {
        root.alterClientQuotas(List.of(change(whom, key, value))).all().get();
    }

    private static ClientQuotaAlteration change(ClientQuotaEntity whom, String key, @Nullable Double value) {
        return new ClientQuotaAlteration(whom, List.of(new ClientQuotaAlteration.Op(key, value)));
    }

    private static Map<ClientQuotaEntity, Map<String, Double>> quotas(ClientQuotaFilter filter) throws Exception {
        return root.describeClientQuotas(filter).entities().get();
    }

    @Test
    void shouldSetFindAndRemoveQuotas() throws Exception {
        var eve = new ClientQuotaEntity(Map.of("user", "eve"));
        Map<String, @Nullable String> withAnyClient = new HashMap<>(eve.entries());
        withAnyClient.put("client-id", null);
        var evesClients = new ClientQuotaEntity(withAnyClient);
        var ofEve = List.of(ClientQuotaFilterComponent.ofEntity("user", "eve"));

        limit(eve, WRITE_RATE, 1000.0);
        limit(evesClients, READ_RATE, 2000.0);
        root.alterClientQuotas(List.of(change(eve, READ_RATE, 5.0)), new AlterClientQuotasOptions().validateOnly(true))
                .all()
                .get();

        assertThat(quotas(ClientQuotaFilter.containsOnly(ofEve))).isEqualTo(Map.of(eve, Map.of(WRITE_RATE, 1000.0)));
        assertThat(quotas(ClientQuotaFilter.contains(ofEve))).containsOnlyKeys(eve, evesClients);
        assertThat(quotas(ClientQuotaFilter.contains(List.of(ClientQuotaFilterComponent.ofDefaultEntity("client-id")))))
                .containsOnlyKeys(evesClients);
        assertThat(quotas(ClientQuotaFilter.contains(List.of(ClientQuotaFilterComponent.ofEntityType("ip")))))
                .isEmpty();

        limit(eve, WRITE_RATE, null);

        assertThat(quotas(ClientQuotaFilter.containsOnly(ofEve))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "user, request_percentage, 10, request_percentage",
        "ip, producer_byte_rate, 10, 'ip'",
        "user, producer_byte_rate, 1.5, 1.5",
        "user, producer_byte_rate, -7, -7"
    })
    void shouldRefuseAQuotaThatIsNotKept(String kind, String key, double value, String named) {
        assertThatThrownBy(() -> limit(new ClientQuotaEntity(Map.of(kind, "fay")), key, value))
                .hasCauseInstanceOf(InvalidRequestException.class)
                .hasMessageContaining(named);
    }

    @Test
    void shouldTellAndKeepThePauseOfAClientPastItsQuota() throws Exception {
        var gus = new ClientQuotaEntity(Map.of("user", "gus"));
        limit(gus, WRITE_RATE, 400_000.0);
        limit(gus, READ_RATE, 400_000.0);
        var append = samples.produce(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[600_000])));

        try (WireKafka client = kafka.wire("gus")) {
            assertPauses(client, () -> ((ProduceResponseData) client.ask(append, 12)).throttleTimeMs());
            assertPauses(client, () -> ((FetchResponseData) client.ask(samples.fetch(), 12)).throttleTimeMs());
        }
    }

    @Test
    void shouldGiveNoRecordsToAClientThatIsFarPastItsQuotaAndConnectsAgain() throws Exception {
        limit(new ClientQuotaEntity(Map.of("user", "hal")), READ_RATE, 1.0);
        try (WireKafka first = kafka.wire("hal");
                WireKafka second = kafka.wire("hal")) {
            first.ask(samples.produce(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[99]))), 12);
            assertThat(((FetchResponseData) first.ask(samples.fetch(), 12)).responses())
                    .hasSize(1);

            var answer = (FetchResponseData) second.ask(samples.fetch(), 12);

            assertThat(answer.responses()).isEmpty();
            assertThat(answer.throttleTimeMs()).isEqualTo(30_000);
        }
    }

    /** @param request returns the milliseconds that it is told to pause */
    private static void assertPauses(WireKafka client, Callable<Integer> request) throws Exception {
        long beganNanos = System.nanoTime();
        int toldMillis = request.call();
        client.ask(new ApiVersionsRequestData(), 2);

        assertThat(toldMillis).isPositive();
        assertThat(Duration.ofNanos(System.nanoTime() - beganNanos)).isGreaterThan(Duration.ofMillis(toldMillis));
    }
}
