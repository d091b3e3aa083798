package io.flotilla.broker.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.broker.access.SecuredCluster;
import io.flotilla.broker.access.Security;
import io.flotilla.broker.access.TestCa;
import io.flotilla.broker.config.listener.SecurityMode;
import io.flotilla.broker.config.listener.SecuritySettings;
import io.flotilla.broker.config.listener.SecuritySettings.Certificates;
import io.flotilla.broker.ports.FreePorts;
import io.flotilla.metadata.access.Acl;
import io.flotilla.metadata.access.Operation;
import io.flotilla.metadata.access.Resource;
import io.flotilla.raftlog.tls.CaTrustManager;
import io.flotilla.raftlog.tls.TlsFiles;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HttpAuthorizerTest {
    private static final HttpCaller PLAIN = new HttpCaller("10.0.0.1", Optional.empty(), Optional.empty());

    @Test
    void shouldShowMetricsOverTlsToWhoMayDescribeTheCluster(@TempDir Path directory) throws Exception {
        List<Integer> ports = FreePorts.ofProcess().find(3, Set.of());
        int https = ports.get(2);
        Map<String, String> settings = Map.of(
                "listeners",
                        "GRPC://127.0.0.1:" + ports.get(0) + ",INTERNAL://127.0.0.1:" + ports.get(1)
                                + ",HTTPS://127.0.0.1:" + https,
                "cluster.seeds", "1@127.0.0.1:" + ports.get(0));
        try (SecuredCluster closed = SecuredCluster.start(directory, 1, "required", settings)) {
            closed.user("prometheus", "secret");
            String login = SecuredCluster.basic("prometheus", "secret");
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    null,
                    new TrustManager[] {
                        new CaTrustManager(List.of(closed.signer().root().getCertificate()))
                    },
                    null);
            HttpClient client = HttpClient.newBuilder().sslContext(context).build();
            String base = "https://127.0.0.1:" + https;

            assertThat(get(client, base + "/healthz", "").statusCode()).isEqualTo(200);
            assertThat(get(client, base + "/metrics", "").headers().firstValue("WWW-Authenticate"))
                    .isPresent();
            assertThat(get(client, base + "/metrics", login).body()).contains("--operation describe --cluster");

            closed.grant(new Acl(
                    "User:prometheus",
                    Acl.ANY,
                    Operation.DESCRIBE,
                    Resource.Type.CLUSTER,
                    Resource.CLUSTER.name(),
                    false,
                    true));

            assertThat(get(client, base + "/metrics", login).body())
                    .contains("flotilla_access_refused_total{lack=\"rule\"} 1")
                    .contains("flotilla_access_would_refuse_total", "flotilla_quota_pauses_total")
                    .contains("flotilla_certificate_end_timestamp_seconds", "flotilla_certificate_files_bad 0");
        }
    }

    private static HttpResponse<String> get(HttpClient client, String address, String login) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address));
        if (!login.isEmpty()) {
            request.header("Authorization", login);
        }
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void shouldShowOnlyWhetherItIsWellInPlainTextBeyondLoopback(@TempDir Path directory) throws IOException {
        TlsFiles files = new TestCa("ours").write(directory, TestCa.ofBroker(1));
        Certificates certificates = new Certificates(files, Optional.empty(), "DEFAULT", 1, List.of("127.0.0.1"));
        try (Security security = Security.open(
                new SecuritySettings(SecurityMode.REQUIRED, true, Optional.of(certificates)), 1, Optional::empty)) {
            HttpAuthorizer beyond = new HttpAuthorizer(security, false);
            HttpAuthorizer loopback = new HttpAuthorizer(security, true);

            assertThat(beyond.authorize(PLAIN).orElseThrow().body()).contains("HTTPS://");
            assertThat(beyond.showsDetails(PLAIN)).isFalse();
            assertThat(loopback.authorize(PLAIN)).isEmpty();
            assertThat(loopback.showsDetails(PLAIN)).isTrue();
        }
    }
}
