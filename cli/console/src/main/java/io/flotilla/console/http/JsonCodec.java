package io.flotilla.console.http;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonSerializer;
import com.google.gson.LongSerializationPolicy;
import com.google.gson.Strictness;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The JSON of the API. A record is an object of its components, and an empty optional is null. A {@code long} is a string,
 * because a browser would round it. Times are milliseconds since 1970, durations are milliseconds, and constants are in lower case.
 */
final class JsonCodec {
    private static final Gson GSON = new GsonBuilder()
            .setLongSerializationPolicy(LongSerializationPolicy.STRING)
            .setStrictness(Strictness.STRICT)
            .serializeNulls()
            .enableComplexMapKeySerialization() // so that constants are in lower case as keys too
            .registerTypeAdapter(Optional.class, JsonCodec.<Optional<?>>as(value -> value.orElse(null)))
            .registerTypeAdapter(
                    OptionalInt.class, JsonCodec.<OptionalInt>as(value -> value.isPresent() ? value.getAsInt() : null))
            .registerTypeAdapter(
                    OptionalLong.class,
                    JsonCodec.<OptionalLong>as(value -> value.isPresent() ? value.getAsLong() : null))
            .registerTypeAdapter(
                    OptionalDouble.class,
                    JsonCodec.<OptionalDouble>as(value -> value.isPresent() ? value.getAsDouble() : null))
            .registerTypeAdapter(Instant.class, (JsonSerializer<Instant>)
                    (value, type, context) -> new JsonPrimitive(value.toEpochMilli()))
            .registerTypeAdapter(Duration.class, (JsonSerializer<Duration>)
                    (value, type, context) -> new JsonPrimitive(value.toMillis()))
            .registerTypeHierarchyAdapter(
                    Enum.class, JsonCodec.<Enum<?>>as(value -> value.name().toLowerCase(Locale.ROOT)))
            .create();

    /** Converts a value to one that Gson knows. */
    private interface Conversion<T> {
        @Nullable
        Object apply(T value);
    }

    private JsonCodec() {}

    private static <T> JsonSerializer<T> as(Conversion<T> conversion) {
        return (value, type, context) -> {
            Object converted = conversion.apply(value);
            return converted == null ? JsonNull.INSTANCE : context.serialize(converted);
        };
    }

    static byte[] encode(Object value) {
        return GSON.toJson(value).getBytes(StandardCharsets.UTF_8);
    }

    static JsonObject decode(byte[] body) {
        try {
            JsonObject object = GSON.fromJson(new String(body, StandardCharsets.UTF_8), JsonObject.class);
            return object == null ? new JsonObject() : object;
        } catch (JsonParseException malformed) {
            throw HttpError.badRequest("the body is not a JSON object");
        }
    }
}
