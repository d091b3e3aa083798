package io.flotilla.cli.quota;

import io.flotilla.cli.argument.UserNameConverter;
import io.flotilla.client.QuotaSubject;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that select the user or client id that a quota applies to. */
final class QuotaSubjectOptions {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(
            names = "--for-user",
            paramLabel = "USER",
            converter = UserNameConverter.class,
            description = "The quota of this user.")
    private @Nullable String user;

    @Option(
            names = "--for-default-user",
            description = "The default quota, for each user without a quota of their own.")
    private boolean defaultUser;

    @Option(
            names = "--for-client-id",
            paramLabel = "ID",
            description = "The quota of Kafka clients with this client.id.")
    private @Nullable String clientId;

    @Option(
            names = "--for-default-client-id",
            description = "The default quota, for each client id without a quota of its own.")
    private boolean defaultClientId;

    /** @throws ParameterException if the options select no subject, or conflict */
    QuotaSubject subject() {
        QuotaSubject subject =
                new QuotaSubject(name("user", user, defaultUser), name("client-id", clientId, defaultClientId));
        if (subject.user().isEmpty() && subject.clientId().isEmpty()) {
            throw usageError("no user or client id is named; add --for-user USER, --for-client-id ID,"
                    + " --for-default-user or --for-default-client-id");
        }
        return subject;
    }

    private Optional<String> name(String kind, @Nullable String given, boolean isDefault) {
        if (given == null) {
            return isDefault ? Optional.of(QuotaSubject.DEFAULT) : Optional.empty();
        }
        if (isDefault) {
            throw usageError("--for-" + kind + " and --for-default-" + kind + " are mutually exclusive");
        }
        if (given.isEmpty() || given.equals("<default>") || (given.equals("*") && kind.equals("user"))) {
            throw usageError(
                    "--for-" + kind + " '" + given + "' is not a name; --for-default-" + kind + " means each one");
        }
        return Optional.of(given);
    }

    private ParameterException usageError(String message) {
        return new ParameterException(command.commandLine(), message);
    }
}
