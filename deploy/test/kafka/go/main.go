// Tests with the Go clients sarama and kafka-go. Their settings are the defaults, except where a test needs another value.
//
//	go-clients TEST SERVERS [TOPIC]
package main

import (
	"fmt"
	"log"
	"os"
	"strings"
)

var tests = map[string]func(servers []string, topic string){
	"sarama-round-trip":   saramaRoundTrip,
	"sarama-recreated":    saramaRecreated,
	"sarama-commit":       saramaCommit,
	"sarama-transaction":  saramaTransaction,
	"sarama-offsets":      saramaOffsets,
	"kafka-go-round-trip": kafkaGoRoundTrip,
	"kafka-go-commit":     kafkaGoCommit,
	"kafka-go-new-topics": kafkaGoNewTopics,
	"kafka-go-starting":   kafkaGoStarting,
	"kafka-go-offsets":    kafkaGoOffsets,
}

func main() {
	log.SetFlags(log.Lshortfile)
	arguments := append(os.Args[1:], "")
	require(len(arguments) >= 3 && tests[arguments[0]] != nil, "usage: go-clients TEST SERVERS [TOPIC]")
	tests[arguments[0]](strings.Split(arguments[1], ","), arguments[2])
}

func require(holds bool, format string, values ...any) {
	if !holds {
		exit(fmt.Sprintf(format, values...))
	}
}

func check(err error) {
	if err != nil {
		exit(err.Error())
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		exit(err.Error())
	}
	return value
}

// exit reports the line that called require, check or must.
func exit(message string) {
	log.Output(3, message)
	os.Exit(1)
}
