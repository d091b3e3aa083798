package io.flotilla.console.decode;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Decodes Avro that begins with a zero and a schema id, with the schemas of a registry that has Confluent's API.
 *
 * <p>Threading: safe for all threads.
 */
public final class SchemaRegistry implements SchemaDecoder {
    static final int FRAME_BYTES = 5;
    static final int SCHEMAS_MAX = 256;

    private static final int RESPONSE_BYTES_MAX = 1 << 20;
    private static final int TIMEOUT_MILLIS = 1_000;

    /** A decoder, or why there is none. */
    private record Lookup(Optional<AvroDecoder> decoder, String failure) {}

    private final String base;

    /** Failures are kept too, so that a search does not repeat one for each record. */
    private final Cache<Integer, Lookup> byId = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumSize(SCHEMAS_MAX)
            .expireAfterWrite(Duration.ofMinutes(1))
            .build();

    /** @throws IllegalArgumentException if the URL is not one of HTTP or HTTPS */
    public SchemaRegistry(URI url) {
        if (url.getHost() == null
                || url.getUserInfo() != null
                || !List.of("http", "https").contains(String.valueOf(url.getScheme()))) {
            throw new IllegalArgumentException(
                    "--schema-registry needs a URL without a login, such as http://registry:8081");
        }
        this.base = url.toString().replaceFirst("/+$", "");
    }

    static boolean isFramed(byte[] bytes) {
        return bytes.length >= FRAME_BYTES && bytes[0] == 0;
    }

    @Override
    public Format format() {
        return Format.AVRO;
    }

    @Override
    public void decode(byte[] bytes, Writer out) throws IOException {
        int id = ByteBuffer.wrap(bytes).getInt(1);
        Lookup lookup = byId.getIfPresent(id);
        if (lookup == null) {
            lookup = fetch(id);
            byId.put(id, lookup);
        }
        if (lookup.decoder().isEmpty()) {
            throw new IOException("the registry has no usable schema " + id + ": " + lookup.failure());
        }
        lookup.decoder().get().decode(Arrays.copyOfRange(bytes, FRAME_BYTES, bytes.length), out);
    }

    private Lookup fetch(int id) {
        try {
            HttpURLConnection connection = (HttpURLConnection)
                    URI.create(base + "/schemas/ids/" + id).toURL().openConnection();
            connection.setConnectTimeout(TIMEOUT_MILLIS);
            connection.setReadTimeout(TIMEOUT_MILLIS);
            connection.setInstanceFollowRedirects(false);
            if (connection.getResponseCode() != HttpURLConnection.HTTP_OK) {
                throw new IOException("it responds with status " + connection.getResponseCode());
            }
            try (InputStream body = connection.getInputStream()) {
                JsonElement response =
                        JsonParser.parseString(new String(body.readNBytes(RESPONSE_BYTES_MAX), StandardCharsets.UTF_8));
                if (!(response instanceof JsonObject object)
                        || !object.has("schema")
                        || !object.get("schema").isJsonPrimitive()) {
                    throw new IOException("its response has no schema");
                }
                return new Lookup(
                        Optional.of(AvroDecoder.parse(object.get("schema").getAsString())), "");
            }
        } catch (IOException | JsonParseException failure) {
            return new Lookup(Optional.empty(), String.valueOf(failure.getMessage()));
        }
    }
}
