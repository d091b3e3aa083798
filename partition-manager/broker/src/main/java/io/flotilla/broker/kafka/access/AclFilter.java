package io.flotilla.broker.kafka.access;

import io.flotilla.metadata.access.Acl;
import io.flotilla.thirdparty.kafka.common.acl.AccessControlEntry;
import io.flotilla.thirdparty.kafka.common.acl.AccessControlEntryFilter;
import io.flotilla.thirdparty.kafka.common.acl.AclBinding;
import io.flotilla.thirdparty.kafka.common.acl.AclBindingFilter;
import io.flotilla.thirdparty.kafka.common.acl.AclOperation;
import io.flotilla.thirdparty.kafka.common.acl.AclPermissionType;
import io.flotilla.thirdparty.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import io.flotilla.thirdparty.kafka.common.message.DescribeAclsRequestData;
import io.flotilla.thirdparty.kafka.common.resource.PatternType;
import io.flotilla.thirdparty.kafka.common.resource.ResourcePattern;
import io.flotilla.thirdparty.kafka.common.resource.ResourcePatternFilter;
import io.flotilla.thirdparty.kafka.common.resource.ResourceType;
import java.util.List;
import java.util.Optional;

/** Selects ACLs by delegating to Kafka's own filter: by any or one value of each field, or by a resource name that they match. */
record AclFilter(AclBindingFilter filter) {
    static AclFilter of(DescribeAclsRequestData asked) {
        return of(new DeleteAclsFilter()
                .setResourceTypeFilter(asked.resourceTypeFilter())
                .setResourceNameFilter(asked.resourceNameFilter())
                .setPatternTypeFilter(asked.patternTypeFilter())
                .setPrincipalFilter(asked.principalFilter())
                .setHostFilter(asked.hostFilter())
                .setOperation(asked.operation())
                .setPermissionType(asked.permissionType()));
    }

    static AclFilter of(DeleteAclsFilter asked) {
        return new AclFilter(new AclBindingFilter(
                new ResourcePatternFilter(
                        ResourceType.fromCode(asked.resourceTypeFilter()),
                        asked.resourceNameFilter(),
                        PatternType.fromCode(asked.patternTypeFilter())),
                new AccessControlEntryFilter(
                        asked.principalFilter(),
                        asked.hostFilter(),
                        AclOperation.fromCode(asked.operation()),
                        AclPermissionType.fromCode(asked.permissionType()))));
    }

    static PatternType patternOf(Acl rule) {
        return rule.prefixed() ? PatternType.PREFIXED : PatternType.LITERAL;
    }

    static AclPermissionType permissionOf(Acl rule) {
        return rule.allows() ? AclPermissionType.ALLOW : AclPermissionType.DENY;
    }

    Optional<ApiError> fault() {
        return filter.isUnknown()
                ? Optional.of(ApiError.invalid("the filter " + filter + " has an unknown value; use ANY in its place"))
                : Optional.empty();
    }

    List<Acl> select(List<Acl> rules) {
        return rules.stream().filter(rule -> filter.matches(bindingOf(rule))).toList();
    }

    private static AclBinding bindingOf(Acl rule) {
        return new AclBinding(
                new ResourcePattern(ResourceType.fromCode(rule.type().code()), rule.name(), patternOf(rule)),
                new AccessControlEntry(
                        rule.principal(),
                        rule.host(),
                        AclOperation.fromCode(rule.operation().code()),
                        permissionOf(rule)));
    }
}
