package main

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/IBM/sarama"
)

func saramaRoundTrip(servers []string, topic string) {
	admin := must(sarama.NewClusterAdmin(servers, saramaConfig()))
	consumer := must(sarama.NewConsumer(servers, saramaConfig()))
	for _, codec := range codecs {
		name := topic + "-" + codec
		check(saramaCreate(admin, name))
		config := saramaConfig()
		check(config.Producer.Compression.UnmarshalText([]byte(codec)))
		config.Producer.MaxMessageBytes = 2 * largestValue
		saramaWrite(must(sarama.NewSyncProducer(servers, config)), name, samples())
		saramaExpect(must(consumer.ConsumePartition(name, 0, sarama.OffsetOldest)).Messages(), samples())
	}

	check(saramaCreate(admin, topic))
	var messages []*sarama.ProducerMessage
	for _, each := range numbers(1, manyRecords) {
		messages = append(messages, saramaMessage(topic, each))
	}
	check(must(sarama.NewSyncProducer(servers, saramaConfig())).SendMessages(messages))
	config := saramaConfig()
	config.Consumer.Offsets.Initial = sarama.OffsetOldest
	group := must(sarama.NewConsumerGroup(servers, topic, config))
	check(group.Consume(context.Background(), []string{topic}, saramaMember{}))
	check(group.Close())
	committed := must(admin.ListConsumerGroupOffsets(topic, map[string][]int32{topic: {0}})).GetBlock(topic, 0).Offset
	require(committed == manyRecords, "the group committed offset %d", committed)
	fmt.Println(strings.Join(codecs, ", "))
}

// saramaMember reads the numbers and ends its session, which commits the offset.
type saramaMember struct{}

func (saramaMember) Setup(sarama.ConsumerGroupSession) error { return nil }

func (saramaMember) Cleanup(sarama.ConsumerGroupSession) error { return nil }

func (saramaMember) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	saramaExpect(claim.Messages(), numbers(1, manyRecords))
	session.MarkOffset(claim.Topic(), claim.Partition(), manyRecords, "")
	return nil
}

// saramaTransaction is described in transaction/run.
func saramaTransaction(servers []string, topic string) {
	config := saramaConfig()
	config.Producer.Transaction.ID = topic
	config.Producer.Idempotent = true
	config.Producer.RequiredAcks = sarama.WaitForAll
	config.Net.MaxOpenRequests = 1
	config.Producer.Partitioner = sarama.NewManualPartitioner
	producer := must(sarama.NewSyncProducer(servers, config))
	check(producer.BeginTxn())
	for partition := int32(0); partition < 3; partition++ {
		_, _, err := producer.SendMessage(&sarama.ProducerMessage{Topic: topic, Partition: partition, Value: sarama.StringEncoder("record")})
		check(err)
	}
	fmt.Println("open")
	must(fmt.Scanln())
	err := producer.CommitTxn()
	if errors.Is(err, sarama.ErrProducerFenced) || errors.Is(err, sarama.ErrInvalidProducerEpoch) {
		fmt.Println("fenced")
		return
	}
	check(err)
	fmt.Println("committed")
}

func saramaRecreated(servers []string, topic string) {
	admin := must(sarama.NewClusterAdmin(servers, saramaConfig()))
	check(saramaCreate(admin, topic))
	config := saramaConfig()
	config.Producer.Idempotent = true
	config.Producer.RequiredAcks = sarama.WaitForAll // sarama requires this and the next setting for idempotence
	config.Net.MaxOpenRequests = 1
	producer := must(sarama.NewSyncProducer(servers, config))
	saramaWrite(producer, topic, numbers(1, 10))

	check(admin.DeleteTopic(topic))
	// A metadata request of the producer may have created the topic already.
	if err := saramaCreate(admin, topic); !errors.Is(err, sarama.ErrTopicAlreadyExists) {
		check(err)
	}

	saramaWrite(producer, topic, numbers(11, 20))
}

// saramaCommit leaves the leader epoch at Go's zero value.
func saramaCommit(servers []string, topic string) {
	admin := must(sarama.NewClusterAdmin(servers, saramaConfig()))
	check(saramaCreate(admin, topic))
	saramaWrite(must(sarama.NewSyncProducer(servers, saramaConfig())), topic, numbers(1, 100))
	offsets := map[string]map[int32]sarama.OffsetAndMetadata{topic: {0: {Offset: committedOffset}}}
	code := must(admin.AlterConsumerGroupOffsets(topic, offsets, nil)).Errors[topic][0]
	require(code == sarama.ErrNoError, "the commit failed: %v", code)
}

func saramaConfig() *sarama.Config {
	config := sarama.NewConfig()
	config.Producer.Return.Successes = true // a SyncProducer requires it
	return config
}

func saramaCreate(admin sarama.ClusterAdmin, topic string) error {
	return admin.CreateTopic(topic, &sarama.TopicDetail{NumPartitions: 1, ReplicationFactor: replicas}, false)
}

// saramaWrite writes the records to an empty topic, each in a batch of its own.
func saramaWrite(producer sarama.SyncProducer, topic string, records []record) {
	for i, each := range records {
		_, offset, err := producer.SendMessage(saramaMessage(topic, each))
		check(err)
		require(offset == int64(i), "%s: record %d has offset %d", topic, i, offset)
	}
}

func saramaMessage(topic string, r record) *sarama.ProducerMessage {
	message := &sarama.ProducerMessage{Topic: topic, Key: sarama.ByteEncoder(r.key), Value: sarama.ByteEncoder(r.value)}
	for _, each := range r.headers {
		message.Headers = append(message.Headers, sarama.RecordHeader{Key: []byte(each.key), Value: []byte(each.value)})
	}
	return message
}

func saramaExpect(messages <-chan *sarama.ConsumerMessage, records []record) {
	for i, expected := range records {
		message := <-messages
		require(message != nil, "the consumer ended before record %d", i)
		read := record{key: message.Key, value: message.Value}
		for _, each := range message.Headers {
			read.headers = append(read.headers, header{string(each.Key), string(each.Value)})
		}
		require(read.equals(expected), "%s: record %d differs from what was written", message.Topic, i)
	}
}

// saramaOffsets prints the offsets of a topic's records until it is killed.
func saramaOffsets(servers []string, topic string) {
	consumer := must(sarama.NewConsumer(servers, saramaConfig()))
	for message := range must(consumer.ConsumePartition(topic, 0, sarama.OffsetOldest)).Messages() {
		fmt.Println(message.Offset)
	}
}
