package io.flotilla.broker.kafka.access;

import io.flotilla.broker.access.Security;
import io.flotilla.broker.config.listener.SecurityMode;
import io.flotilla.broker.kafka.Handlers;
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
            handlers.with(DescribeAclsRequestData.class, DisabledAclHandlers::describe)
                    .with(CreateAclsRequestData.class, DisabledAclHandlers::create)
                    .with(DeleteAclsRequestData.class, DisabledAclHandlers::delete);
        } else {
            AclHandlers rules = new AclHandlers(accessOperations);
            handlers.with(DescribeAclsRequestData.class, rules::describe)
                    .with(CreateAclsRequestData.class, rules::create)
                    .with(DeleteAclsRequestData.class, rules::delete);
        }
        handlers.with(DescribeClientQuotasRequestData.class, new DescribeClientQuotasHandler(accessOperations))
                .with(AlterClientQuotasRequestData.class, new AlterClientQuotasHandler(accessOperations))
                .with(
                        DescribeUserScramCredentialsRequestData.class,
                        new DescribeUserScramCredentialsHandler(accessOperations))
                .with(
                        AlterUserScramCredentialsRequestData.class,
                        new AlterUserScramCredentialsHandler(accessOperations));
    }
}
