package main

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/segmentio/kafka-go"
)

const (
	newTopics      = 10
	startupTimeout = 4 * time.Minute
	dialInterval   = 20 * time.Millisecond
)

func kafkaGoRoundTrip(servers []string, topic string) {
	ctx := context.Background()
	client := &kafka.Client{Addr: kafka.TCP(servers...)}
	for _, codec := range codecs {
		name := topic + "-" + codec
		kafkaGoCreate(client, name)
		writer := &kafka.Writer{Addr: client.Addr, Topic: name, BatchSize: 1, BatchBytes: 2 * largestValue, RequiredAcks: kafka.RequireAll}
		check(writer.Compression.UnmarshalText([]byte(codec)))
		check(writer.WriteMessages(ctx, kafkaGoMessages(samples())...))
		kafkaGoExpect(kafka.NewReader(kafka.ReaderConfig{Brokers: servers, Topic: name}), samples())
	}

	kafkaGoCreate(client, topic)
	writer := &kafka.Writer{Addr: client.Addr, Topic: topic}
	check(writer.WriteMessages(ctx, kafkaGoMessages(numbers(1, manyRecords))...))
	member := kafka.NewReader(kafka.ReaderConfig{Brokers: servers, Topic: topic, GroupID: topic})
	check(member.CommitMessages(ctx, kafkaGoExpect(member, numbers(1, manyRecords))))
	fetched := must(client.OffsetFetch(ctx, &kafka.OffsetFetchRequest{GroupID: topic, Topics: map[string][]int{topic: {0}}}))
	check(fetched.Error)
	committed := fetched.Topics[topic][0].CommittedOffset
	require(committed == manyRecords, "the group committed offset %d", committed)
	fmt.Println(strings.Join(codecs, ", "))
}

// kafkaGoCommit commits with leader epoch 0, which a Client always does.
func kafkaGoCommit(servers []string, topic string) {
	ctx := context.Background()
	client := &kafka.Client{Addr: kafka.TCP(servers...)}
	kafkaGoCreate(client, topic)
	writer := &kafka.Writer{Addr: client.Addr, Topic: topic, RequiredAcks: kafka.RequireAll}
	check(writer.WriteMessages(ctx, kafkaGoMessages(numbers(1, 100))...))
	offsets := map[string][]kafka.OffsetCommit{topic: {{Offset: committedOffset}}}
	response := must(client.OffsetCommit(ctx, &kafka.OffsetCommitRequest{GroupID: topic, GenerationID: -1, Topics: offsets}))
	check(response.Topics[topic][0].Error)
}

// kafkaGoNewTopics uses a Client, which does not retry.
func kafkaGoNewTopics(servers []string, prefix string) {
	ctx := context.Background()
	client := &kafka.Client{Addr: kafka.TCP(servers...)}
	for i := 0; i < newTopics; i++ {
		written := fmt.Sprintf("%s-written-%d", prefix, i)
		kafkaGoCreate(client, written)
		records := kafka.NewRecordReader(kafka.Record{Value: kafka.NewBytes([]byte("first"))})
		check(must(client.Produce(ctx, &kafka.ProduceRequest{Topic: written, RequiredAcks: kafka.RequireAll, Records: records})).Error)
		kafkaGoExpectEnd(client, written, 1)

		queried := fmt.Sprintf("%s-queried-%d", prefix, i)
		kafkaGoCreate(client, queried)
		kafkaGoExpectEnd(client, queried, 0)
	}
}

// kafkaGoStarting requests metadata from each broker until it gets it. It must be started before the brokers listen.
func kafkaGoStarting(servers []string, _ string) {
	deadline := time.Now().Add(startupTimeout)
	var brokers sync.WaitGroup
	for _, server := range servers {
		brokers.Add(1)
		go func(server string) {
			defer brokers.Done()
			err := kafkaGoListBrokers(server, deadline)
			require(err != nil, "%s was already running", server)
			for ; err != nil; err = kafkaGoListBrokers(server, deadline) {
				var code kafka.Error
				retriable := errors.Is(err, syscall.ECONNREFUSED) || errors.As(err, &code) && code.Temporary()
				require(retriable && time.Now().Before(deadline), "%s: %v", server, err)
				time.Sleep(dialInterval)
			}
		}(server)
	}
	brokers.Wait()
}

func kafkaGoListBrokers(server string, deadline time.Time) error {
	connection, err := kafka.Dial("tcp", server)
	if err != nil {
		return err
	}
	defer connection.Close()
	check(connection.SetDeadline(deadline))
	_, err = connection.Brokers()
	return err
}

func kafkaGoCreate(client *kafka.Client, topic string) {
	topics := []kafka.TopicConfig{{Topic: topic, NumPartitions: 1, ReplicationFactor: replicas}}
	check(must(client.CreateTopics(context.Background(), &kafka.CreateTopicsRequest{Topics: topics})).Errors[topic])
}

func kafkaGoExpectEnd(client *kafka.Client, topic string, expected int64) {
	request := &kafka.ListOffsetsRequest{Topics: map[string][]kafka.OffsetRequest{topic: {kafka.LastOffsetOf(0)}}}
	offsets := must(client.ListOffsets(context.Background(), request)).Topics[topic][0]
	check(offsets.Error)
	require(offsets.LastOffset == expected, "%s ends at offset %d instead of %d", topic, offsets.LastOffset, expected)
}

func kafkaGoMessages(records []record) []kafka.Message {
	var messages []kafka.Message
	for _, r := range records {
		message := kafka.Message{Key: r.key, Value: r.value}
		for _, each := range r.headers {
			message.Headers = append(message.Headers, kafka.Header{Key: each.key, Value: []byte(each.value)})
		}
		messages = append(messages, message)
	}
	return messages
}

// kafkaGoExpect returns the last message. It leaves the reader open, because Close waits up to 10 s for the pending fetch.
func kafkaGoExpect(reader *kafka.Reader, records []record) (message kafka.Message) {
	for i, expected := range records {
		message = must(reader.FetchMessage(context.Background()))
		read := record{key: message.Key, value: message.Value}
		for _, each := range message.Headers {
			read.headers = append(read.headers, header{each.Key, string(each.Value)})
		}
		require(read.equals(expected), "%s: record %d differs from what was written", message.Topic, i)
	}
	return message
}

// kafkaGoOffsets prints the offsets of a topic's records until it is killed.
func kafkaGoOffsets(servers []string, topic string) {
	reader := kafka.NewReader(kafka.ReaderConfig{Brokers: servers, Topic: topic, MaxWait: time.Second})
	for {
		fmt.Println(must(reader.FetchMessage(context.Background())).Offset)
	}
}
