package io.flotilla.chaos.port.kafka;

import static java.util.Objects.requireNonNull;

import io.flotilla.chaos.port.CallResult;
import io.flotilla.chaos.port.OutOfRange;
import io.flotilla.chaos.port.RecreationPort;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.Uuid;

final class KafkaRecreationPort implements RecreationPort {
    private final Admin admin;
    private final Function<String, CrashableConsumer> consumerOfGroup;

    KafkaRecreationPort(Admin admin, Function<String, CrashableConsumer> consumerOfGroup) {
        this.admin = admin;
        this.consumerOfGroup = consumerOfGroup;
    }

    @Override
    public CallResult<String> topicId(String topic) {
        var descriptions = admin.describeTopics(List.of(topic)).topicNameValues();
        return KafkaAdminPort.answer(requireNonNull(descriptions.get(topic)))
                .map(description -> description.topicId().toString());
    }

    @Override
    public CallResult<Boolean> deleteById(String topicId) {
        var topics = TopicCollection.ofTopicIds(List.of(Uuid.fromString(topicId)));
        return KafkaAdminPort.done(admin.deleteTopics(topics).all());
    }

    @Override
    public Subscriber subscribe(String group, String topic) {
        CrashableConsumer consumer = consumerOfGroup.apply(group);
        consumer.use(one -> {
            one.subscribe(List.of(topic));
            return one;
        });
        return timeout -> {
            try {
                return consumer.poll(timeout);
            } catch (OutOfRange outside) {
                throw new IllegalStateException("the consumer did not reset its offset", outside);
            }
        };
    }
}
