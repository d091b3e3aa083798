package io.flotilla.suite.differential.scenario;

import io.flotilla.suite.differential.wire.RecordingClient;
import io.flotilla.thirdparty.kafka.common.message.AlterClientQuotasRequestData;
import io.flotilla.thirdparty.kafka.common.message.AlterClientQuotasRequestData.EntityData;
import io.flotilla.thirdparty.kafka.common.message.AlterClientQuotasRequestData.EntryData;
import io.flotilla.thirdparty.kafka.common.message.AlterClientQuotasRequestData.OpData;
import io.flotilla.thirdparty.kafka.common.message.AlterUserScramCredentialsRequestData;
import io.flotilla.thirdparty.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialDeletion;
import io.flotilla.thirdparty.kafka.common.message.ApiMessageType;
import io.flotilla.thirdparty.kafka.common.message.DescribeClientQuotasRequestData;
import io.flotilla.thirdparty.kafka.common.message.DescribeClientQuotasRequestData.ComponentData;
import io.flotilla.thirdparty.kafka.common.message.DescribeUserScramCredentialsRequestData;
import io.flotilla.thirdparty.kafka.common.message.DescribeUserScramCredentialsRequestData.UserName;
import io.flotilla.thirdparty.kafka.common.message.SaslAuthenticateRequestData;
import io.flotilla.thirdparty.kafka.common.message.SaslHandshakeRequestData;
import java.io.IOException;
import java.util.List;

/** Requests about SASL, users and quotas, sent to brokers without security. None of them changes anything. */
final class AccessScenarios {
    private static final byte ANY_NAME = 2;
    private static final byte SHA_256 = 1;

    private AccessScenarios() {}

    static void run(RecordingClient client) throws IOException {
        for (int version : client.versions(ApiMessageType.SASL_HANDSHAKE)) {
            client.call("in plain text", version, new SaslHandshakeRequestData().setMechanism("PLAIN"));
        }
        for (int version : client.versions(ApiMessageType.SASL_AUTHENTICATE)) {
            client.call("without a handshake", version, new SaslAuthenticateRequestData());
        }
        quotas(client);
        users(client);
    }

    private static void quotas(RecordingClient client) throws IOException {
        for (int version : client.versions(ApiMessageType.DESCRIBE_CLIENT_QUOTAS)) {
            for (String kind : List.of("user", "ip", "planet")) {
                var any = new ComponentData()
                        .setEntityType(kind)
                        .setMatchType(ANY_NAME)
                        .setMatch(null);
                client.call(
                        "of any " + kind, version, new DescribeClientQuotasRequestData().setComponents(List.of(any)));
            }
        }
        for (int version : client.versions(ApiMessageType.ALTER_CLIENT_QUOTAS)) {
            var quota = new EntryData()
                    .setEntity(List.of(new EntityData().setEntityType("user").setEntityName("a")))
                    .setOps(List.of(new OpData().setKey("producer_byte_rate").setValue(1000)));
            client.call(
                    "validate only",
                    version,
                    new AlterClientQuotasRequestData().setValidateOnly(true).setEntries(List.of(quota)));
        }
    }

    private static void users(RecordingClient client) throws IOException {
        for (int version : client.versions(ApiMessageType.DESCRIBE_USER_SCRAM_CREDENTIALS)) {
            client.call("all", version, new DescribeUserScramCredentialsRequestData().setUsers(null));
            client.call(
                    "of an unknown user",
                    version,
                    new DescribeUserScramCredentialsRequestData().setUsers(List.of(new UserName().setName("a"))));
        }
        for (int version : client.versions(ApiMessageType.ALTER_USER_SCRAM_CREDENTIALS)) {
            var deletion = new ScramCredentialDeletion().setName("a").setMechanism(SHA_256);
            client.call(
                    "of an unknown user",
                    version,
                    new AlterUserScramCredentialsRequestData().setDeletions(List.of(deletion)));
        }
    }
}
