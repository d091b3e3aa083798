package io.flotilla.mirror.sync;

import com.google.common.collect.Lists;
import io.flotilla.client.AccessAdmin;
import io.flotilla.client.AccessResource;
import io.flotilla.client.AccessRule;
import io.flotilla.mirror.source.SourceAccess;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the source's ACLs, and removes those that disappear there while it runs. It copies changes only, so an ACL that an operator
 * adds here stays.
 *
 * <p>Threading: confined to one thread.
 */
public final class AclSync {
    private static final Logger LOG = LoggerFactory.getLogger(AclSync.class);
    private static final int RULES_PER_CALL = 100;

    private final SourceAccess source;
    private final AccessAdmin target;
    private final NameFilter topics;
    private final Set<AccessRule> copied = new HashSet<>();

    AclSync(SourceAccess source, AccessAdmin target, NameFilter topics) {
        this.source = source;
        this.target = target;
        this.topics = topics;
    }

    /** Returns the ACLs to copy: all but those of single topics that are not mirrored. */
    public static Set<AccessRule> selected(Set<AccessRule> rules, NameFilter topics) {
        return rules.stream()
                .filter(rule -> rule.resource().type() != AccessResource.Type.TOPIC
                        || rule.resource().prefixed()
                        || rule.resource().name().equals(AccessRule.ANY)
                        || topics.selects(rule.resource().name()))
                .collect(Collectors.toSet());
    }

    /** Returns the problems that it has found. */
    List<String> run() {
        SourceAccess.Acls acls = source.acls();
        Set<AccessRule> wanted = selected(acls.rules(), topics);
        // Denials are added first and removed last, so that nobody has more rights in between.
        Comparator<AccessRule> denialsFirst = Comparator.comparing(AccessRule::allows);
        List<AccessRule> added = wanted.stream()
                .filter(rule -> !copied.contains(rule))
                .sorted(denialsFirst)
                .toList();
        List<AccessRule> removed = copied.stream()
                .filter(rule -> !wanted.contains(rule))
                .sorted(denialsFirst.reversed())
                .toList();
        for (List<AccessRule> some : Lists.partition(added, RULES_PER_CALL)) {
            target.grant(some);
            copied.addAll(some);
        }
        for (List<AccessRule> some : Lists.partition(removed, RULES_PER_CALL)) {
            var unused = target.revoke(some);
            some.forEach(copied::remove);
        }
        if (!added.isEmpty() || !removed.isEmpty()) {
            LOG.info("copied ACLs added={} removed={}", added.size(), removed.size());
        }
        return acls.unsupported().stream()
                .filter(acl -> acl.startsWith("DENY"))
                .map(acl -> "cannot copy the ACL " + acl)
                .toList();
    }
}
