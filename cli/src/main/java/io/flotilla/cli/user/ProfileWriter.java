package io.flotilla.cli.user;

import io.flotilla.cli.failure.CommandFailed;
import io.flotilla.cli.failure.ExitCode;
import io.flotilla.cli.failure.Failure;
import io.flotilla.cli.output.AtomicFile;
import io.flotilla.client.BrokerAddress;
import io.flotilla.client.ClientSecurity;
import io.flotilla.client.profile.Profile;
import io.flotilla.protocol.text.SettingValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Writes the profile of {@code user create --save-profile}. */
record ProfileWriter(Path file, String user) {
    private static final int BROKERS_MAX = 5;

    /**
     * Checks that the file can be written, before the user is created. An existing profile may hold the only copy of a
     * password, so it is overwritten only when that password is replaced.
     */
    void prepare(boolean replace) throws IOException {
        if (Files.exists(file) && !(replace && isOfSameUser())) {
            throw new CommandFailed(new Failure(
                    "cannot save the profile " + file,
                    "that file exists; nothing was changed",
                    "choose another name; --replace overwrites a profile of the same user only",
                    ExitCode.CONFLICT));
        }
        AtomicFile.ensureDirectory(Objects.requireNonNull(file.toAbsolutePath().getParent()));
    }

    private boolean isOfSameUser() {
        try {
            return Profile.named(file.toAbsolutePath().toString(), Map.of())
                    .user()
                    .equals(Optional.of(user));
        } catch (IllegalArgumentException noProfile) {
            return false;
        }
    }

    /** @param security the settings of this command; the profile copies their trusted CAs but not their credentials */
    void write(List<BrokerAddress> brokers, ClientSecurity security, String password) throws IOException {
        String bootstrap = brokers.stream()
                .distinct()
                .limit(BROKERS_MAX)
                .map(BrokerAddress::toString)
                .collect(Collectors.joining(","));
        String trust = security.authorities()
                .map(authorities -> "tls.ca.file="
                        + SettingValue.inFile(
                                authorities.toAbsolutePath().normalize().toString()))
                .orElse("tls=true");
        AtomicFile.writeSecret(
                file,
                "bootstrap=" + bootstrap + "\n" + trust + "\nuser=" + SettingValue.inFile(user) + "\npassword="
                        + SettingValue.inFile(password) + "\n");
    }
}
