package io.flotilla.console.http;

import com.google.common.primitives.Longs;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.List;
import java.util.Optional;

/**
 * A call of the API. A parameter that is missing or malformed fails the call with status 400.
 *
 * @param parameters from the query of a GET, or the JSON body of a POST
 * @param address the browser's IP address
 * @param token of the session; empty if there is none
 */
public record Request(JsonObject parameters, String address, String token) {
    /** Returns a parameter that is given and not empty. */
    public Optional<String> optional(String name) {
        return Optional.ofNullable(parameters.get(name))
                .filter(given -> !given.isJsonNull())
                .map(given -> textOf(name, given))
                .filter(text -> !text.isEmpty());
    }

    public String text(String name) {
        return optional(name).orElseThrow(() -> HttpError.badRequest("the parameter " + name + " is missing"));
    }

    /** Returns a whole number from 0 to {@code max}. */
    public long number(String name, long max) {
        String text = text(name).strip();
        Long number = Longs.tryParse(text);
        if (number == null || number < 0 || number > max) {
            throw HttpError.badRequest(name + " '" + text + "' is not a number from 0 to " + max);
        }
        return number;
    }

    /** Returns a whole number of 0 or more. */
    public int integer(String name) {
        return (int) number(name, Integer.MAX_VALUE);
    }

    /** Returns the constant with the given name in any letter case, or the fallback if the parameter is missing. */
    public <E extends Enum<E>> E choice(String name, E fallback) {
        List<E> all = List.of(fallback.getDeclaringClass().getEnumConstants());
        return optional(name)
                .map(given -> all.stream()
                        .filter(constant -> constant.name().equalsIgnoreCase(given))
                        .findFirst()
                        .orElseThrow(() -> HttpError.badRequest(name + " '" + given + "' is not one of " + all)))
                .orElse(fallback);
    }

    /** Returns the strings of an array; none if it is missing. */
    public List<String> texts(String name) {
        return elements(name).stream().map(element -> textOf(name, element)).toList();
    }

    /** Returns the objects of an array, each as the parameters of a request; none if it is missing. */
    public List<Request> objects(String name) {
        return elements(name).stream()
                .map(element -> {
                    if (element instanceof JsonObject object) {
                        return new Request(object, address, token);
                    }
                    throw HttpError.badRequest("the parameter " + name + " must be a list of objects");
                })
                .toList();
    }

    private List<JsonElement> elements(String name) {
        JsonElement given = parameters.get(name);
        if (given != null && !(given instanceof JsonArray)) {
            throw HttpError.badRequest("the parameter " + name + " must be a list");
        }
        return given == null ? List.of() : given.getAsJsonArray().asList();
    }

    private static String textOf(String name, JsonElement element) {
        if (element instanceof JsonPrimitive primitive) {
            return primitive.getAsString();
        }
        throw HttpError.badRequest("the parameter " + name + " must be a string or a number");
    }

    /** Omits the parameters and the token, which can be secrets. */
    @Override
    public String toString() {
        return "Request[address=" + address + "]";
    }
}
