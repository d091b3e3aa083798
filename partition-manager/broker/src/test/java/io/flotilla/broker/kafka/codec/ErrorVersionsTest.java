package io.flotilla.broker.kafka.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.broker.kafka.codec.ErrorVersions.Rule;
import io.flotilla.thirdparty.kafka.common.message.FetchResponseData;
import io.flotilla.thirdparty.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import io.flotilla.thirdparty.kafka.common.message.FetchResponseData.PartitionData;
import io.flotilla.thirdparty.kafka.common.protocol.ApiMessage;
import io.flotilla.thirdparty.kafka.common.protocol.ByteBufferAccessor;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import io.flotilla.thirdparty.kafka.common.protocol.Message;
import io.flotilla.thirdparty.kafka.common.record.internal.MemoryRecords;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ErrorVersionsTest {
    static List<Rule> rules() {
        return ErrorVersions.RULES;
    }

    @ParameterizedTest
    @MethodSource("rules")
    void shouldReplaceAnErrorInExactlyTheVersionsBeforeIt(Rule rule) throws Exception {
        for (short version = rule.api().oldest(); version <= rule.api().newest(); version++) {
            ApiMessage response = rule.api().type().newResponse();
            fill(response, rule.error());

            ErrorVersions.downgrade(rule.api(), version, response);

            assertThat(response.toString()
                            .matches(".*[eE]rrorCode=" + rule.older().code() + "\\b.*"))
                    .as("version %d: %s", version, response)
                    .isEqualTo(version < rule.since());
        }
    }

    @ParameterizedTest
    @CsvSource({"5, NOT_LEADER_OR_FOLLOWER", "6, KAFKA_STORAGE_ERROR"})
    void shouldEncodeTheErrorThatTheVersionKnows(short version, Errors expected) {
        FetchResponseData response = new FetchResponseData()
                .setResponses(List.of(new FetchableTopicResponse()
                        .setPartitions(List.of(new PartitionData()
                                .setErrorCode(Errors.KAFKA_STORAGE_ERROR.code())
                                .setRecords(MemoryRecords.EMPTY)))));
        KafkaRequest request =
                new KafkaRequest(Api.FETCH, version, 1, "", Api.FETCH.type().newRequest(), true);

        ByteBuf frame = Unpooled.wrappedBuffer(ResponseEncoder.write(request, response).stream()
                .map(ByteBuf.class::cast)
                .toArray(ByteBuf[]::new));

        FetchResponseData sent = new FetchResponseData(
                new ByteBufferAccessor(frame.skipBytes(2 * Integer.BYTES).nioBuffer()), version);
        assertThat(sent.responses().get(0).partitions().get(0).errorCode()).isEqualTo(expected.code());
    }

    /** Adds one element to each list of messages, and sets every error code. */
    private static void fill(Object message, Errors error) throws ReflectiveOperationException {
        for (Method method : message.getClass().getDeclaredMethods()) {
            if (method.getName().matches("set(Partition)?ErrorCode")) {
                method.invoke(message, error.code());
            } else if (method.getParameterCount() == 0 && Collection.class.isAssignableFrom(method.getReturnType())) {
                Type list = method.getReturnType() == List.class
                        ? method.getGenericReturnType()
                        : method.getReturnType().getGenericSuperclass();
                Class<?> type = (Class<?>) ((ParameterizedType) list).getActualTypeArguments()[0];
                if (Message.class.isAssignableFrom(type)) {
                    Object element = type.getConstructor().newInstance();
                    fill(element, error);
                    Collection.class.getMethod("add", Object.class).invoke(method.invoke(message), element);
                }
            }
        }
    }
}
