package io.flotilla.metadata.access;

import static io.flotilla.metadata.access.AccessFixtures.pick;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.internals.PluginMetricsImpl;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.metadata.authorizer.StandardAcl;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random ACLs give the same decisions as Kafka's own authorizer. The seed is the parameter, so a failure names it. */
class AclAuthorizerAgainstKafkaTest {
    private static final int CHANGES = 20;
    private static final int QUESTIONS = 100;

    static LongStream seeds() {
        return LongStream.concat(LongStream.range(0, 10), LongStream.of(new Random().nextLong()));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void shouldAnswerAsKafkaDoesWhileRulesComeAndGo(long seed) throws IOException {
        Random random = new Random(seed);
        Set<Acl> rules = new TreeSet<>();
        AclAuthorizer aclAuthorizer = AclAuthorizer.NONE;
        List<Boolean> answers = new ArrayList<>();
        for (int change = 0; change < CHANGES; change++) {
            List<Acl> removed =
                    rules.stream().filter(rule -> random.nextInt(3) == 0).toList();
            List<Acl> added = AccessFixtures.rules(random, random.nextInt(40));
            removed.forEach(rules::remove);
            rules.addAll(added);
            aclAuthorizer = aclAuthorizer.with(added, removed);

            try (Metrics metrics = new Metrics();
                    StandardAuthorizer kafka = authorizerOf(rules, metrics)) {
                for (int question = 0; question < QUESTIONS; question++) {
                    answers.add(answerOfBoth(aclAuthorizer, kafka, random));
                }
            }
        }

        assertThat(aclAuthorizer.all()).containsExactlyElementsOf(rules);
        assertThat(answers).contains(true, false);
    }

    private static boolean answerOfBoth(AclAuthorizer aclAuthorizer, StandardAuthorizer kafka, Random random)
            throws IOException {
        Principal who = Principal.user(pick(AccessFixtures.USERS, random));
        String host = pick(AccessFixtures.HOSTS, random);
        Operation operation = AccessFixtures.operation(random);
        Resource resource = AccessFixtures.resource(random);
        RequestContext caller = callerOf(who, host);
        AclOperation asked = AclOperation.fromCode(operation.code());
        ResourceType type = ResourceType.fromCode(resource.type().code());
        Action action =
                new Action(asked, new ResourcePattern(type, resource.name(), PatternType.LITERAL), 1, false, false);
        boolean allowed = kafka.authorize(caller, List.of(action)).get(0) == AuthorizationResult.ALLOWED;

        assertThat(aclAuthorizer.permits(who, host, operation, resource))
                .as("%s at %s: %s on %s by %s", who, host, operation, resource, aclAuthorizer.all())
                .isEqualTo(allowed);
        assertThat(aclAuthorizer.permitsAny(who, host, operation, resource.type()))
                .as("%s at %s: %s on any %s by %s", who, host, operation, type, aclAuthorizer.all())
                .isEqualTo(kafka.authorizeByResourceType(caller, asked, type) == AuthorizationResult.ALLOWED);
        return allowed;
    }

    private static StandardAuthorizer authorizerOf(Set<Acl> rules, Metrics metrics) {
        StandardAuthorizer kafka = new StandardAuthorizer();
        kafka.configure(Map.of());
        kafka.withPluginMetrics(new PluginMetricsImpl(metrics, Map.of()));
        for (Acl rule : rules) {
            kafka.addAcl(
                    new Uuid(1, kafka.aclCount()),
                    new StandardAcl(
                            ResourceType.fromCode(rule.type().code()),
                            rule.name(),
                            rule.prefixed() ? PatternType.PREFIXED : PatternType.LITERAL,
                            rule.principal(),
                            rule.host(),
                            AclOperation.fromCode(rule.operation().code()),
                            rule.allows() ? AclPermissionType.ALLOW : AclPermissionType.DENY));
        }
        kafka.completeInitialLoad();
        return kafka;
    }

    private static RequestContext callerOf(Principal who, String host) throws IOException {
        return new RequestContext(
                new RequestHeader(ApiKeys.METADATA, ApiKeys.METADATA.latestVersion(), "client", 1),
                "connection",
                InetAddress.getByName(host),
                new KafkaPrincipal(KafkaPrincipal.USER_TYPE, who.name()),
                new ListenerName("KAFKA"),
                SecurityProtocol.SASL_SSL,
                ClientInformation.EMPTY,
                false);
    }

    @Test
    void shouldHaveKafkasNumbers() {
        for (Operation operation : Operation.values()) {
            assertThat(Operation.ofCode(AclOperation.valueOf(operation.name()).code()))
                    .contains(operation);
        }
        for (Resource.Type type : Resource.Type.values()) {
            assertThat(Resource.Type.ofCode(ResourceType.valueOf(type.name()).code()))
                    .contains(type);
        }
    }
}
