package io.flotilla.client.typed;

/**
 * Turns objects into the bytes of keys or values.
 *
 * <p>Threading: called concurrently by the threads that call {@code send}.
 */
@FunctionalInterface
public interface Serializer<T> {
    /**
     * @param topic the record's topic
     * @param data never null, because an absent key or value is not serialized
     * @return the bytes, which must not be modified afterward
     * @throws RuntimeException if the object cannot be serialized; the record is then not sent
     */
    byte[] serialize(String topic, T data);
}
