package io.flotilla.console.decode;

import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.JsonWriter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;

/** Indents JSON token by token, so that numbers keep their digits and objects their order. */
final class JsonIndenter implements SchemaDecoder {
    static final int DEPTH_MAX = 100;

    @Override
    public Format format() {
        return Format.JSON;
    }

    static JsonWriter writerTo(Writer out) {
        JsonWriter json = new JsonWriter(out);
        json.setIndent("  ");
        return json;
    }

    @Override
    public void decode(byte[] bytes, Writer out) throws IOException {
        JsonReader reader = new JsonReader(
                new InputStreamReader(new ByteArrayInputStream(bytes), StandardCharsets.UTF_8.newDecoder()));
        reader.setStrictness(Strictness.STRICT);
        reader.setNestingLimit(DEPTH_MAX);
        JsonWriter json = writerTo(out);
        for (JsonToken token = reader.peek(); token != JsonToken.END_DOCUMENT; token = reader.peek()) {
            copy(token, reader, json);
        }
    }

    private static void copy(JsonToken token, JsonReader from, JsonWriter to) throws IOException {
        switch (token) {
            case BEGIN_ARRAY -> {
                from.beginArray();
                to.beginArray();
            }
            case END_ARRAY -> {
                from.endArray();
                to.endArray();
            }
            case BEGIN_OBJECT -> {
                from.beginObject();
                to.beginObject();
            }
            case END_OBJECT -> {
                from.endObject();
                to.endObject();
            }
            case NAME -> to.name(from.nextName());
            case STRING -> to.value(from.nextString());
            case NUMBER -> to.jsonValue(from.nextString());
            case BOOLEAN -> to.value(from.nextBoolean());
            case NULL, END_DOCUMENT -> {
                from.nextNull();
                to.nullValue();
            }
        }
    }
}
