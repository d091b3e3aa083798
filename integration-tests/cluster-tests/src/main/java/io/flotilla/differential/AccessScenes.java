package io.flotilla.differential;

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

/** These scenes ask brokers without security about logins, users and quotas. None of them changes anything. */
final class AccessScenes {
    private static final byte ANY_NAME = 2;
    private static final byte SHA_256 = 1;

    private AccessScenes() {}

    static void play(Peer peer) throws IOException {
        for (int version : peer.versions(ApiMessageType.SASL_HANDSHAKE)) {
            peer.ask("in plain text", version, new SaslHandshakeRequestData().setMechanism("PLAIN"));
        }
        for (int version : peer.versions(ApiMessageType.SASL_AUTHENTICATE)) {
            peer.ask("without a handshake", version, new SaslAuthenticateRequestData());
        }
        quotas(peer);
        users(peer);
    }

    private static void quotas(Peer peer) throws IOException {
        for (int version : peer.versions(ApiMessageType.DESCRIBE_CLIENT_QUOTAS)) {
            for (String kind : List.of("user", "ip", "planet")) {
                var any = new ComponentData()
                        .setEntityType(kind)
                        .setMatchType(ANY_NAME)
                        .setMatch(null);
                peer.ask("of any " + kind, version, new DescribeClientQuotasRequestData().setComponents(List.of(any)));
            }
        }
        for (int version : peer.versions(ApiMessageType.ALTER_CLIENT_QUOTAS)) {
            var quota = new EntryData()
                    .setEntity(List.of(new EntityData().setEntityType("user").setEntityName("a")))
                    .setOps(List.of(new OpData().setKey("producer_byte_rate").setValue(1000)));
            peer.ask(
                    "planned",
                    version,
                    new AlterClientQuotasRequestData().setValidateOnly(true).setEntries(List.of(quota)));
        }
    }

    private static void users(Peer peer) throws IOException {
        for (int version : peer.versions(ApiMessageType.DESCRIBE_USER_SCRAM_CREDENTIALS)) {
            peer.ask("all", version, new DescribeUserScramCredentialsRequestData().setUsers(null));
            peer.ask(
                    "of an unknown user",
                    version,
                    new DescribeUserScramCredentialsRequestData().setUsers(List.of(new UserName().setName("a"))));
        }
        for (int version : peer.versions(ApiMessageType.ALTER_USER_SCRAM_CREDENTIALS)) {
            var deletion = new ScramCredentialDeletion().setName("a").setMechanism(SHA_256);
            peer.ask(
                    "of an unknown user",
                    version,
                    new AlterUserScramCredentialsRequestData().setDeletions(List.of(deletion)));
        }
    }
}
