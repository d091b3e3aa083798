package io.flotilla.client.typed;

/**
 * Turns the bytes of keys or values into objects.
 *
 * <p>Threading: a consumer calls it on the thread that polls; a deserializer that several consumers share is called by
 * each of them.
 */
@FunctionalInterface
public interface Deserializer<T> {
    /**
     * @param topic the record's topic
     * @param data never null, because an absent key or value is not deserialized; must not be modified
     * @throws RuntimeException if the bytes are malformed; the message is shown to the user
     */
    T deserialize(String topic, byte[] data);
}
