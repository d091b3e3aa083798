package io.flotilla.client.typed;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;

/**
 * A JSON serde based on Jackson, which the application must have on its class path. No other class of the client uses
 * Jackson.
 *
 * <p>Threading: thread-safe, as long as the mapper is not reconfigured.
 */
public final class JsonSerde<T> implements Serde<T> {
    private final ObjectWriter writer;
    private final ObjectReader reader;

    private JsonSerde(ObjectMapper mapper, JavaType type) {
        this.writer = mapper.writerFor(type);
        this.reader = mapper.readerFor(type).with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    }

    /**
     * Uses a mapper that ignores unknown properties, so that producers can add properties before consumers know them.
     */
    public static <T> JsonSerde<T> of(Class<T> type) {
        ObjectMapper mapper = JsonMapper.builder()
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .build();
        return new JsonSerde<>(mapper, mapper.constructType(type));
    }

    /** Uses the application's own mapper, which must not be reconfigured afterwards. */
    public static <T> JsonSerde<T> of(ObjectMapper mapper, TypeReference<T> type) {
        return new JsonSerde<>(mapper, mapper.constructType(type));
    }

    @Override
    public byte[] serialize(String topic, T data) {
        try {
            return writer.writeValueAsBytes(data);
        } catch (JsonProcessingException unwritable) {
            throw new IllegalArgumentException("not JSON: " + unwritable.getOriginalMessage(), unwritable);
        }
    }

    /** Rejects JSON null, because a record without a value has no bytes at all. */
    @Override
    public T deserialize(String topic, byte[] data) {
        T value;
        try {
            value = reader.readValue(data);
        } catch (JsonProcessingException malformed) {
            // The message omits the source text, which may be confidential.
            throw new IllegalArgumentException("not the JSON expected: " + malformed.getOriginalMessage(), malformed);
        } catch (IOException impossible) {
            throw new IllegalStateException("reading from memory failed", impossible);
        }
        if (value == null) {
            throw new IllegalArgumentException("JSON null; a record without a value has no bytes");
        }
        return value;
    }
}
