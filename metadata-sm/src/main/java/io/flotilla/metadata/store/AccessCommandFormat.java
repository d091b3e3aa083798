package io.flotilla.metadata.store;

import static java.util.stream.Collectors.toSet;

import io.flotilla.metadata.access.AccessChange;
import io.flotilla.metadata.access.User;
import io.flotilla.metadata.v1.AccessCommand;
import io.flotilla.metadata.v1.ChangeQuotaCommand;
import io.flotilla.metadata.v1.ChangeRulesCommand;
import io.flotilla.metadata.v1.SetUserCommand;
import java.io.IOException;

/** Encodes and decodes a change of users, ACLs or quotas as {@code flotilla.metadata.v1.AccessCommand}. */
final class AccessCommandFormat {
    private AccessCommandFormat() {}

    static AccessCommand messageOf(AccessChange change) {
        return change.match(new Encoding(AccessCommand.newBuilder())).build();
    }

    /**
     * @throws IOException if the change is of a kind that this release does not know
     */
    static AccessChange changeOf(AccessCommand message) throws IOException {
        return switch (message.getChangeCase()) {
            case SET_USER -> changeOf(message.getSetUser());
            case DELETE_USER -> new AccessChange.DeleteUser(message.getDeleteUser());
            case CHANGE_RULES ->
                new AccessChange.ChangeAcls(
                        AccessFormat.rulesOf(message.getChangeRules().getAddList()),
                        AccessFormat.rulesOf(message.getChangeRules().getRemoveList()));
            case CHANGE_QUOTA -> changeOf(message.getChangeQuota());
            case CHANGE_NOT_SET ->
                throw new IOException("change of access is of a kind this broker does not know: run a newer broker");
        };
    }

    private static AccessChange changeOf(SetUserCommand message) {
        User user = AccessFormat.userOf(message.getUser());
        return new AccessChange.SetUser(
                user.name(),
                user.keys(),
                message.getRemoveList().stream().map(AccessFormat::mechanismOf).collect(toSet()),
                message.getReplace());
    }

    private static AccessChange changeOf(ChangeQuotaCommand message) {
        return new AccessChange.ChangeQuota(
                AccessFormat.subjectOf(message.getQuota()),
                AccessFormat.limitsOf(message.getQuota()),
                message.getRemoveList().stream().map(AccessFormat::keyOf).collect(toSet()));
    }

    private record Encoding(AccessCommand.Builder message) implements AccessChange.Cases<AccessCommand.Builder> {
        @Override
        public AccessCommand.Builder setUser(AccessChange.SetUser change) {
            SetUserCommand.Builder command = SetUserCommand.newBuilder()
                    .setUser(AccessFormat.messageOf(new User(change.name(), change.set())))
                    .setReplace(change.replace());
            change.remove().forEach(mechanism -> command.addRemove(mechanism.code()));
            return message.setSetUser(command);
        }

        @Override
        public AccessCommand.Builder deleteUser(AccessChange.DeleteUser change) {
            return message.setDeleteUser(change.name());
        }

        @Override
        public AccessCommand.Builder changeAcls(AccessChange.ChangeAcls change) {
            return message.setChangeRules(ChangeRulesCommand.newBuilder()
                    .addAllAdd(AccessFormat.messagesOf(change.add()))
                    .addAllRemove(AccessFormat.messagesOf(change.remove())));
        }

        @Override
        public AccessCommand.Builder changeQuota(AccessChange.ChangeQuota change) {
            ChangeQuotaCommand.Builder command =
                    ChangeQuotaCommand.newBuilder().setQuota(AccessFormat.messageOf(change.subject(), change.set()));
            change.remove().forEach(key -> command.addRemove(key.text()));
            return message.setChangeQuota(command);
        }
    }
}
