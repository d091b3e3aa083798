package io.flotilla.broker.kafka.access;

import io.flotilla.broker.access.Security;
import io.flotilla.broker.config.listener.SecurityMode;
import io.flotilla.broker.kafka.Handlers;
import io.flotilla.broker.kafka.codec.Api;
import io.flotilla.manager.ClusterMetadata;
import io.flotilla.thirdparty.kafka.common.message.AlterClientQuotasRequestData;
import io.flotilla.thirdparty.kafka.common.message.AlterUserScramCredentialsRequestData;
import io.flotilla.thirdparty.kafka.common.message.CreateAclsRequestData;
import io.flotilla.thirdparty.kafka.common.message.DeleteAclsRequestData;
import io.flotilla.thirdparty.kafka.common.message.DescribeAclsRequestData;
import io.flotilla.thirdparty.kafka.common.message.DescribeClientQuotasRequestData;
import io.flotilla.thirdparty.kafka.common.message.DescribeUserScramCredentialsRequestData;

/** Registers the handlers for users, ACLs and quotas. */
public final class AccessHandlers {
    private AccessHandlers() {}

    public static void add(Handlers handlers, Security security, ClusterMetadata metadata) {
        AccessOperations accessOperations = new AccessOperations(security, metadata);
        if (security.mode() == SecurityMode.OFF) {
            handlers.with(Api.DESCRIBE_ACLS, DescribeAclsRequestData.class, DisabledAclHandlers::describe)
                    .with(Api.CREATE_ACLS, CreateAclsRequestData.class, DisabledAclHandlers::create)
                    .with(Api.DELETE_ACLS, DeleteAclsRequestData.class, DisabledAclHandlers::delete);
        } else {
            AclHandlers rules = new AclHandlers(accessOperations);
            handlers.with(Api.DESCRIBE_ACLS, DescribeAclsRequestData.class, rules::describe)
                    .with(Api.CREATE_ACLS, CreateAclsRequestData.class, rules::create)
                    .with(Api.DELETE_ACLS, DeleteAclsRequestData.class, rules::delete);
        }
        handlers.with(
                        Api.DESCRIBE_CLIENT_QUOTAS,
                        DescribeClientQuotasRequestData.class,
                        new DescribeClientQuotasHandler(accessOperations))
                .with(
                        Api.ALTER_CLIENT_QUOTAS,
                        AlterClientQuotasRequestData.class,
                        new AlterClientQuotasHandler(accessOperations))
                .with(
                        Api.DESCRIBE_USER_SCRAM_CREDENTIALS,
                        DescribeUserScramCredentialsRequestData.class,
                        new DescribeUserScramCredentialsHandler(accessOperations))
                .with(
                        Api.ALTER_USER_SCRAM_CREDENTIALS,
                        AlterUserScramCredentialsRequestData.class,
                        new AlterUserScramCredentialsHandler(accessOperations));
    }
}
