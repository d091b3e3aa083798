package io.flotilla.client.typed;

/** A serializer and a deserializer for the same format: deserializing a serialized object returns an equal one. */
public interface Serde<T> extends Serializer<T>, Deserializer<T> {
    /** Combines a serializer and a deserializer. */
    static <T> Serde<T> of(Serializer<T> serializer, Deserializer<T> deserializer) {
        return new Serde<>() {
            @Override
            public byte[] serialize(String topic, T data) {
                return serializer.serialize(topic, data);
            }

            @Override
            public T deserialize(String topic, byte[] data) {
                return deserializer.deserialize(topic, data);
            }
        };
    }
}
