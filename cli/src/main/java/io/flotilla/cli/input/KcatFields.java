package io.flotilla.cli.input;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.time.Instant;
import java.util.Map;

/** Converts the fields of {@code kcat -J} to those of {@code consume -o jsonl}. What is malformed is left for {@link JsonRecord} to report. */
final class KcatFields {
    private KcatFields() {}

    static void convert(Map<String, JsonElement> fields) {
        fields.put("value", fields.remove("payload"));
        fields.remove("tstype");
        fields.remove("broker");
        JsonElement millis = fields.get("ts");
        if (millis != null && millis.toString().matches("-1|\\d{1,18}")) {
            fields.remove("ts");
            fields.putIfAbsent(
                    "timestamp",
                    new JsonPrimitive(Instant.ofEpochMilli(millis.getAsLong()).toString()));
        }
        fields.computeIfPresent("headers", (name, headers) -> convertHeaders(headers));
    }

    /** Depending on its version, kcat prints an object, or a list in which keys and values alternate. */
    private static JsonElement convertHeaders(JsonElement given) {
        JsonArray headers = new JsonArray();
        if (given instanceof JsonObject object) {
            object.asMap().forEach((key, value) -> headers.add(header(new JsonPrimitive(key), value)));
        } else if (given instanceof JsonArray list
                && list.size() % 2 == 0
                && list.asList().stream().noneMatch(JsonElement::isJsonObject)) {
            for (int i = 0; i < list.size(); i += 2) {
                headers.add(header(list.get(i), list.get(i + 1)));
            }
        } else {
            return given;
        }
        return headers;
    }

    private static JsonObject header(JsonElement key, JsonElement value) {
        JsonObject header = new JsonObject();
        header.add("key", key);
        header.add("value", value);
        return header;
    }
}
