package io.flotilla.broker.kafka.access;

import io.flotilla.broker.kafka.RequestContext;
import io.flotilla.broker.kafka.Response;
import io.flotilla.thirdparty.kafka.common.message.CreateAclsRequestData;
import io.flotilla.thirdparty.kafka.common.message.CreateAclsResponseData;
import io.flotilla.thirdparty.kafka.common.message.CreateAclsResponseData.AclCreationResult;
import io.flotilla.thirdparty.kafka.common.message.DeleteAclsRequestData;
import io.flotilla.thirdparty.kafka.common.message.DeleteAclsResponseData;
import io.flotilla.thirdparty.kafka.common.message.DeleteAclsResponseData.DeleteAclsFilterResult;
import io.flotilla.thirdparty.kafka.common.message.DescribeAclsRequestData;
import io.flotilla.thirdparty.kafka.common.message.DescribeAclsResponseData;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.util.Collections;
import java.util.concurrent.CompletableFuture;

/**
 * Handles the ACL requests with {@code security=off}. Like a Kafka broker without an authorizer it returns SECURITY_DISABLED,
 * which tools tolerate.
 */
public final class DisabledAclHandlers {
    private static final short DISABLED = Errors.SECURITY_DISABLED.code();
    private static final String WHY = "there are no ACLs: anyone who reaches a broker may do everything";

    private DisabledAclHandlers() {}

    public static CompletableFuture<Response> describe(DescribeAclsRequestData request, RequestContext context) {
        return CompletableFuture.completedFuture(Response.of(
                new DescribeAclsResponseData().setErrorCode(DISABLED).setErrorMessage(WHY)));
    }

    public static CompletableFuture<Response> create(CreateAclsRequestData request, RequestContext context) {
        return CompletableFuture.completedFuture(Response.of(new CreateAclsResponseData()
                .setResults(Collections.nCopies(
                        request.creations().size(),
                        new AclCreationResult().setErrorCode(DISABLED).setErrorMessage(WHY)))));
    }

    public static CompletableFuture<Response> delete(DeleteAclsRequestData request, RequestContext context) {
        return CompletableFuture.completedFuture(Response.of(new DeleteAclsResponseData()
                .setFilterResults(Collections.nCopies(
                        request.filters().size(),
                        new DeleteAclsFilterResult().setErrorCode(DISABLED).setErrorMessage(WHY)))));
    }
}
