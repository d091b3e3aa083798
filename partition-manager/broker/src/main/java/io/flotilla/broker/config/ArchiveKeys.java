package io.flotilla.broker.config;

import static io.flotilla.broker.config.ConfigKey.file;
import static io.flotilla.broker.config.ConfigKey.integer;
import static io.flotilla.broker.config.ConfigKey.text;

import io.flotilla.archive.context.ArchiveSettings;
import io.flotilla.archive.store.S3Settings;
import io.flotilla.archive.store.S3Settings.CredentialSource;
import io.flotilla.archive.store.StoreUrl;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The broker settings for the backup and tiered storage. */
final class ArchiveKeys {
    private static final long DAY_MILLIS = 86_400_000;
    private static final long CACHE_BYTES_MIN = 16 << 20;
    private static final long CACHE_BYTES_DEFAULT = 256 << 20;
    private static final int HEAP_DIVISOR = 8;
    private static final String SOURCES =
            Arrays.stream(CredentialSource.values()).map(CredentialSource::text).collect(Collectors.joining(", "));

    private static final ConfigKey URL = text(
            "archive.url",
            "",
            "The object store for the continuous backup and for tiered storage: s3://bucket/prefix, or file: and a directory that"
                    + " all brokers share. Give all brokers the same value.");
    private static final ConfigKey INTERVAL = integer(
            "archive.point.interval.ms",
            500,
            DAY_MILLIS,
            "60000",
            "The time between two restore points, in milliseconds.");
    private static final ConfigKey RETENTION = integer(
            "archive.point.retention.ms",
            0,
            3_650 * DAY_MILLIS,
            Long.toString(DAY_MILLIS),
            "How long restore points are kept, in milliseconds. The newest complete one is always kept.");
    private static final ConfigKey UPLOAD_RATE = integer(
            "archive.upload.bytes.per.second",
            64 << 10,
            Long.MAX_VALUE,
            "268435456",
            "The rate at which the broker uploads to the object store, at most.");
    private static final ConfigKey FETCH_RATE = integer(
            "remote.log.manager.fetch.max.bytes.per.second",
            1 << 20,
            Long.MAX_VALUE,
            Long.toString(Long.MAX_VALUE),
            "The rate at which the broker loads remote records for consumers, at most.");
    private static final ConfigKey CACHE = integer(
            "archive.cache.bytes",
            CACHE_BYTES_MIN,
            Long.MAX_VALUE,
            "",
            "The heap for records that consumers read from the object store. The default is an eighth of the heap, at most 256 MiB.");
    private static final ConfigKey ENDPOINT = text(
            "archive.s3.endpoint",
            "",
            "The address of an S3-compatible store, such as https://s3.example.com. Empty for AWS.");
    private static final ConfigKey REGION =
            text("archive.s3.region", S3Settings.DEFAULT.region(), "The region of the bucket.");
    private static final ConfigKey CREDENTIALS = text(
            "archive.s3.credentials",
            "",
            "The only source of the credentials for S3, one of " + SOURCES + ". The default is file if that is set.");
    private static final ConfigKey CREDENTIALS_FILE = file(
            "archive.s3.credentials.file",
            "A file in the format of ~/.aws/credentials. It is read again when it changes.");
    private static final ConfigKey TIMEOUT = integer(
            "archive.s3.timeout.ms",
            1_000,
            600_000,
            Long.toString(S3Settings.DEFAULT.timeout().toMillis()),
            "The time limit of a call to S3 with its retries, in milliseconds. Each MiB adds a second.");

    static final List<ConfigKey> ALL = List.of(
            URL,
            INTERVAL,
            RETENTION,
            UPLOAD_RATE,
            FETCH_RATE,
            CACHE,
            ENDPOINT,
            REGION,
            CREDENTIALS,
            CREDENTIALS_FILE,
            TIMEOUT);

    private ArchiveKeys() {}

    static boolean hasUrl(Settings settings) {
        return !settings.text(URL).isEmpty();
    }

    static ArchiveSettings of(Settings settings) {
        Optional<StoreUrl> url = withoutEcho(settings, URL, StoreUrl::parse);
        S3Settings s3 = s3Of(settings);
        if (url.filter(StoreUrl.S3.class::isInstance).isPresent()
                && s3.credentials().isEmpty()) {
            throw settings.invalid(URL, "S3 needs credentials; set archive.s3.credentials to one of " + SOURCES);
        }
        if (url.orElse(null) instanceof StoreUrl.Directory directory
                && directory.path().startsWith(settings.directory(BrokerKeys.DATA_DIR))) {
            throw settings.invalid(
                    URL, "it is inside data.dir, and would be lost with it; use a directory on other storage");
        }
        long cacheBytes = Math.min(CACHE_BYTES_DEFAULT, Runtime.getRuntime().maxMemory() / HEAP_DIVISOR);
        return new ArchiveSettings(
                url,
                s3,
                Duration.ofMillis(settings.number(INTERVAL)),
                Duration.ofMillis(settings.number(RETENTION)),
                settings.number(UPLOAD_RATE),
                settings.number(FETCH_RATE),
                settings.isSet(CACHE) ? settings.number(CACHE) : Math.max(CACHE_BYTES_MIN, cacheBytes));
    }

    private static S3Settings s3Of(Settings settings) {
        Optional<Path> file = Optional.of(settings.text(CREDENTIALS_FILE))
                .filter(text -> !text.isEmpty())
                .map(Path::of);
        Optional<CredentialSource> source = withoutEcho(settings, CREDENTIALS, ArchiveKeys::sourceOf)
                .or(() -> file.map(set -> CredentialSource.FILE));
        if (source.equals(Optional.of(CredentialSource.FILE)) && file.isEmpty()) {
            throw settings.invalid(CREDENTIALS, "no file is named; set " + CREDENTIALS_FILE.name());
        }
        return new S3Settings(
                withoutEcho(settings, ENDPOINT, ArchiveKeys::endpointOf),
                settings.text(REGION).isEmpty() ? S3Settings.DEFAULT.region() : settings.text(REGION),
                source,
                file,
                Duration.ofMillis(settings.number(TIMEOUT)));
    }

    /** People put secrets into URLs, and into a setting called credentials, so an error does not repeat the value. */
    private static <T> Optional<T> withoutEcho(Settings settings, ConfigKey key, Function<String, T> parser) {
        try {
            return Optional.of(settings.text(key))
                    .filter(text -> !text.isEmpty())
                    .map(parser);
        } catch (IllegalArgumentException wrong) {
            ConfigProblem problem = ConfigProblem.of(key.name() + " " + wrong.getMessage(), "correct the value");
            throw new ConfigException(List.of(problem));
        }
    }

    private static CredentialSource sourceOf(String text) {
        return Arrays.stream(CredentialSource.values())
                .filter(source -> source.text().equalsIgnoreCase(text.replace('_', '-')))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("must name a source; write one of " + SOURCES));
    }

    private static URI endpointOf(String text) {
        if (!text.matches("(?i)https?://([a-z0-9.-]+|\\[[0-9a-f:]+])(:\\d{1,5})?(/[a-z0-9._/-]*)?")) {
            throw new IllegalArgumentException(
                    "must be an address without a user or a query; write it as https://host:port");
        }
        return URI.create(text);
    }
}
