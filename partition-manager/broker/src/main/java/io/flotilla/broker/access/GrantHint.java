package io.flotilla.broker.access;

import io.flotilla.metadata.access.Operation;
import io.flotilla.metadata.access.Resource;
import java.util.Locale;
import java.util.regex.Pattern;

/** Builds the {@code flotilla acl grant} command that would allow a denied request, quoted for a shell. */
final class GrantHint {
    private static final Pattern PLAIN_WORD = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.@-]*");

    private GrantHint() {}

    static String of(String user, Operation operation, Resource resource) {
        String name = PLAIN_WORD.matcher(user).matches() ? user : quoted(user);
        return "flotilla acl grant " + name + " " + options(operation, resource);
    }

    private static String options(Operation operation, Resource resource) {
        String general =
                "--operation " + operation.name().toLowerCase(Locale.ROOT).replace('_', '-');
        String name = quoted(resource.name());
        return switch (resource.type()) {
            case TOPIC ->
                switch (operation) {
                    case WRITE -> "--produce " + name;
                    case READ -> "--consume " + name;
                    default -> general + " --topic " + name;
                };
            case GROUP -> (operation == Operation.READ ? "" : general + " ") + "--group " + name;
            case CLUSTER -> general + " --cluster";
            case TRANSACTIONAL_ID -> "--admin";
        };
    }

    private static String quoted(String text) {
        return "'" + AuditLog.sanitize(text).replace("'", "'\\''") + "'";
    }
}
