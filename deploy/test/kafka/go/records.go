package main

import (
	"bytes"
	"slices"
	"strconv"
)

const (
	manyRecords = 1000
	replicas    = 3

	// Alone and uncompressed it fills a batch of 1,048,588 bytes, the most that a topic accepts.
	largestValue = 1_048_516

	// The commit tests write 100 records and commit this offset.
	committedOffset = 90
)

var codecs = []string{"none", "gzip", "snappy", "lz4", "zstd"}

type header struct{ key, value string }

type record struct {
	key, value []byte
	headers    []header
}

// samples returns the same records as samples.py.
func samples() []record {
	records := []record{
		{key: []byte("key")},
		{key: []byte{}, value: []byte{}},
		{key: []byte("key"), value: []byte("value"), headers: []header{{"twice", "1"}, {"twice", ""}}},
	}
	for _, size := range []int{1, 100, 10_000, 1_000_000, largestValue} {
		records = append(records, record{value: bytes.Repeat([]byte("x"), size)})
	}
	return records
}

// numbers returns a record for each number from first to last.
func numbers(first, last int) []record {
	var records []record
	for number := first; number <= last; number++ {
		records = append(records, record{value: []byte(strconv.Itoa(number))})
	}
	return records
}

// equals does not distinguish null from empty, because kafka-go's Reader does not.
func (r record) equals(other record) bool {
	return bytes.Equal(r.key, other.key) && bytes.Equal(r.value, other.value) && slices.Equal(r.headers, other.headers)
}
