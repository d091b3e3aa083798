package io.flotilla.archive.store.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.archive.store.ObjectStore;
import io.flotilla.archive.store.S3Settings;
import io.flotilla.archive.store.S3Settings.CredentialSource;
import io.flotilla.archive.store.StoreContract;
import io.flotilla.archive.store.StoreException;
import io.flotilla.archive.store.StoreUrl;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Every source of credentials is tested against {@link MockS3} alone. The suite {@code archive} uses a real store. */
class S3StoreTest extends StoreContract {
    private static final StoreUrl.S3 URL = new StoreUrl.S3("bucket", "some/prefix/");

    private final MockS3 server = new MockS3();
    private final Path credentials;
    private final S3Connection connection;

    S3StoreTest(@TempDir Path directory) throws IOException {
        credentials = directory.resolve("credentials");
        writeCredentials("AKIDFIRST");
        connection = connect(server.endpoint(), CredentialSource.FILE);
    }

    private void writeCredentials(String accessKey) throws IOException {
        Files.writeString(
                credentials, "[default]\r\naws_access_key_id = " + accessKey + "\r\naws_secret_access_key = hush\r\n");
    }

    private S3Connection connect(URI endpoint, CredentialSource source) throws StoreException {
        return new S3Connection(new S3Settings(
                Optional.of(endpoint),
                "us-east-1",
                Optional.of(source),
                Optional.of(credentials),
                Duration.ofSeconds(30)));
    }

    @AfterEach
    void close() {
        connection.close();
        server.close();
    }

    @Override
    protected ObjectStore store() {
        return connection.storeAt(URL);
    }

    @ParameterizedTest
    @CsvSource({
        "404, NoSuchBucket, create the bucket 'bucket'",
        "403, InvalidAccessKeyId, the store does not know the access key",
        "403, SignatureDoesNotMatch, the secret key is wrong",
        "403, AccessDenied, allow s3:PutObject on the bucket",
        "400, AuthorizationHeaderMalformed, set archive.s3.region",
        "405, '', check that archive.s3.endpoint is the store's S3 port"
    })
    void shouldNameTheRemedyAndNoCredentials(int status, String code, String remedy) {
        server.failures.addAll(Collections.nCopies(10, new MockS3.Failure(status, code)));

        assertThatThrownBy(() -> put("a/b", "x"))
                .hasMessageContaining("s3:PutObject of 'a/b' in s3://bucket/some/prefix at " + server.endpoint())
                .hasMessageContaining(remedy)
                .hasMessageNotContaining("AKIDFIRST")
                .hasNoCause();
    }

    @Test
    void shouldSayThatNothingListens() {
        server.close();

        assertThatThrownBy(() -> store().get("a/b")).hasMessageContaining("nothing accepts connections there");
    }

    @Test
    void shouldRetryServerErrorsAndSlowDown() throws IOException {
        server.failures.addAll(List.of(new MockS3.Failure(500, "InternalError"), new MockS3.Failure(503, "SlowDown")));

        put("a/b", "x");

        assertThat(store().get("a/b")).isEqualTo(bytes("x"));
    }

    @Test
    void shouldUseNewCredentialsWhenTheirFileChanges() throws IOException {
        put("a/b", "x");

        writeCredentials("AKIDSECOND");

        put("a/b", "x");

        assertThat(server.accessKeys).containsExactly("AKIDFIRST", "AKIDSECOND");
    }

    @Test
    void shouldNotLookElsewhereIfTheFileHasNoCredentials() throws IOException {
        Files.writeString(credentials, "hush");

        assertThatThrownBy(() -> {
                    try (S3Connection other = connect(server.endpoint(), CredentialSource.FILE)) {
                        other.storeAt(URL).get("a/b");
                    }
                })
                .hasMessageContaining("cannot get the credentials from " + credentials)
                .hasMessageNotContaining("hush");
        assertThat(server.accessKeys).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"WEB_IDENTITY", "CONTAINER", "INSTANCE"})
    void shouldAskOnlyTheNamedService(CredentialSource source) throws IOException {
        Map<String, String> properties = Map.of(
                "aws.ec2MetadataServiceEndpoint",
                server.endpoint().toString(),
                "aws.containerCredentialsFullUri",
                server.endpoint() + "/aws/container",
                "aws.endpointUrlSts",
                server.endpoint() + "/aws/sts",
                "aws.roleArn",
                "arn:aws:iam::123456789012:role/backup",
                "aws.webIdentityTokenFile",
                credentials.toString());
        properties.forEach(System::setProperty);
        try (S3Connection other = connect(server.endpoint(), source)) {
            other.storeAt(URL).delete("a/b");
        } finally {
            properties.keySet().forEach(System::clearProperty);
        }

        assertThat(server.accessKeys).containsExactly(source.text());
    }
}
