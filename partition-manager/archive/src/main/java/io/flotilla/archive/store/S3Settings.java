package io.flotilla.archive.store;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * How a broker reaches S3. None of it is secret.
 *
 * @param endpoint empty for AWS itself
 * @param credentialsFile in the format of {@code ~/.aws/credentials}; used with {@link CredentialSource#FILE}
 * @param timeout the limit for a call with all its attempts, and one more second for each MiB
 */
public record S3Settings(
        Optional<URI> endpoint,
        String region,
        Optional<CredentialSource> credentials,
        Optional<Path> credentialsFile,
        Duration timeout) {
    public static final S3Settings DEFAULT =
            new S3Settings(Optional.empty(), "us-east-1", Optional.empty(), Optional.empty(), Duration.ofSeconds(30));

    /** The one place where credentials are looked for. Each source is read again when its credentials change or expire. */
    public enum CredentialSource {
        FILE,
        ENVIRONMENT,
        WEB_IDENTITY,
        CONTAINER,
        INSTANCE;

        /** Returns the value of the setting. */
        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }
}
