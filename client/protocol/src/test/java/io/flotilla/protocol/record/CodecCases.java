package io.flotilla.protocol.record;

import static io.flotilla.protocol.record.BatchCases.BATCH_BYTES_MAX;
import static io.flotilla.protocol.record.CaseList.PLAIN;
import static io.flotilla.protocol.record.CaseList.TIME;
import static io.flotilla.protocol.record.CaseList.plain;
import static io.flotilla.protocol.record.HandmadeFrames.GZIP_COMMENT;
import static io.flotilla.protocol.record.HandmadeFrames.GZIP_EXTRA;
import static io.flotilla.protocol.record.HandmadeFrames.GZIP_HEADER_CRC;
import static io.flotilla.protocol.record.HandmadeFrames.GZIP_NAME;
import static io.flotilla.protocol.record.HandmadeFrames.LZ4_BLOCK_CHECKSUM;
import static io.flotilla.protocol.record.HandmadeFrames.LZ4_CONTENT_CHECKSUM;
import static io.flotilla.protocol.record.HandmadeFrames.LZ4_CONTENT_SIZE;
import static io.flotilla.protocol.record.HandmadeFrames.LZ4_INDEPENDENT;
import static io.flotilla.protocol.record.HandmadeFrames.LZ4_LEGACY_MAGIC;
import static io.flotilla.protocol.record.HandmadeFrames.LZ4_VERSION_1;
import static io.flotilla.protocol.record.HandmadeFrames.ZSTD_MAGIC;
import static io.flotilla.protocol.record.HandmadeFrames.ZSTD_SKIPPABLE_MAGIC;
import static io.flotilla.protocol.record.HandmadeFrames.bytes;
import static io.flotilla.protocol.record.HandmadeFrames.gzipMember;
import static io.flotilla.protocol.record.HandmadeFrames.join;
import static io.flotilla.protocol.record.HandmadeFrames.little;
import static io.flotilla.protocol.record.HandmadeFrames.lz4End;
import static io.flotilla.protocol.record.HandmadeFrames.lz4Header;
import static io.flotilla.protocol.record.HandmadeFrames.lz4Run;
import static io.flotilla.protocol.record.HandmadeFrames.lz4Stored;
import static io.flotilla.protocol.record.HandmadeFrames.snappyJava;
import static io.flotilla.protocol.record.HandmadeFrames.snappyLiteral;
import static io.flotilla.protocol.record.HandmadeFrames.xxHash;
import static io.flotilla.protocol.record.HandmadeFrames.zstdHeader;
import static io.flotilla.protocol.record.HandmadeFrames.zstdRun;
import static io.flotilla.protocol.record.HandmadeFrames.zstdStored;

import io.flotilla.protocol.error.ErrorCode;
import java.util.Arrays;
import java.util.List;

/** Makes the cases of {@link BatchCases} that are about compression: each codec's framing, and how far batches inflate. */
final class CodecCases {
    private final CaseList cases;

    private CodecCases(CaseList cases) {
        this.cases = cases;
    }

    static void addTo(CaseList cases) {
        CodecCases made = new CodecCases(cases);
        made.gzip();
        made.snappy();
        made.lz4();
        made.zstd();
        made.sizes();
    }

    private void gzip() {
        byte[] half = Arrays.copyOf(PLAIN, 20);
        byte[] rest = Arrays.copyOfRange(PLAIN, 20, PLAIN.length);
        byte[] none = new byte[0];
        cases.stores(
                "gzip-members",
                "two members, a record across them",
                Compression.GZIP,
                join(gzipMember(0, none, half), gzipMember(0, none, rest)));
        cases.stores(
                "gzip-empty-members",
                "3,000 members without content, then one with all of it",
                Compression.GZIP,
                join(repeated(gzipMember(0, none, none), 3_000), gzipMember(0, none, PLAIN)));
        byte[] fields = join(bytes(2, 0, 7, 7), bytes('f', 0), bytes('c', 0));
        cases.stores(
                "gzip-header-fields",
                "a member with extra field, file name and comment",
                Compression.GZIP,
                gzipMember(GZIP_EXTRA | GZIP_NAME | GZIP_COMMENT, fields, PLAIN));
        cases.storedOnce(
                "gzip-header-crc-wrong",
                "a member whose header has a checksum of its own, which is wrong",
                Compression.GZIP,
                gzipMember(GZIP_HEADER_CRC, bytes(0, 0), PLAIN));
        byte[] whole = gzipMember(0, none, PLAIN);
        byte[] wrongCrc = whole.clone();
        wrongCrc[whole.length - 8] ^= (byte) 1;
        cases.refuses(
                "gzip-content-crc-wrong",
                "a member whose content has another checksum",
                ErrorCode.CORRUPT_BATCH,
                Compression.GZIP,
                wrongCrc);
        cases.refuses(
                "gzip-padded",
                "zeros behind the last member",
                ErrorCode.CORRUPT_BATCH,
                Compression.GZIP,
                join(whole, new byte[8]));
        cases.refuses(
                "gzip-cut",
                "a member without its end",
                ErrorCode.CORRUPT_BATCH,
                Compression.GZIP,
                Arrays.copyOf(whole, whole.length - 3));
    }

    private void snappy() {
        byte[] half = snappyLiteral(Arrays.copyOf(PLAIN, 20));
        byte[] rest = snappyLiteral(Arrays.copyOfRange(PLAIN, 20, PLAIN.length));
        cases.stores(
                "snappy-raw",
                "one block without framing, as clients in C send it",
                Compression.SNAPPY,
                snappyLiteral(PLAIN));
        cases.stores(
                "snappy-blocks",
                "two blocks in the framing of snappy-java, a record across them",
                Compression.SNAPPY,
                snappyJava(1, 1, half, rest));
        cases.stores(
                "snappy-streams",
                "two streams in that framing, one behind the other",
                Compression.SNAPPY,
                join(snappyJava(1, 1, half), snappyJava(1, 1, rest)));
        cases.stores(
                "snappy-newer-framing",
                "a later version of that framing which says that it can be read as version 1",
                Compression.SNAPPY,
                snappyJava(9, 1, half, rest));
        cases.stores(
                "snappy-empty-block",
                "a block that has no content",
                Compression.SNAPPY,
                snappyJava(1, 1, half, new byte[1], rest));
        cases.refuses(
                "snappy-google-framing",
                "the framing of snappy's own specification, which Kafka does not know",
                ErrorCode.CORRUPT_BATCH,
                Compression.SNAPPY,
                join(
                        bytes(0xff, 6, 0, 0, 's', 'N', 'a', 'P', 'p', 'Y'),
                        bytes(1),
                        little(PLAIN.length + 4L, 3),
                        new byte[4],
                        PLAIN));
        cases.refuses(
                "snappy-cut",
                "a block shorter than it says",
                ErrorCode.CORRUPT_BATCH,
                Compression.SNAPPY,
                Arrays.copyOf(snappyJava(1, 1, half), 30));
    }

    private void lz4() {
        int flags = LZ4_VERSION_1 | LZ4_INDEPENDENT;
        byte[] none = new byte[0];
        byte[] half = Arrays.copyOf(PLAIN, 20);
        byte[] rest = Arrays.copyOfRange(PLAIN, 20, PLAIN.length);
        byte[] size = little(PLAIN.length, 8);
        byte[] checksum = little(xxHash(PLAIN), 4);
        byte[] content = join(lz4Stored(half), lz4Stored(rest), lz4End());
        cases.stores(
                "lz4-blocks",
                "two independent blocks, a record across them",
                Compression.LZ4,
                join(lz4Header(flags, 4, none), content));
        cases.stores(
                "lz4-all-features",
                "a frame with the content's size and checksum and one of each block",
                Compression.LZ4,
                join(
                        lz4Header(flags | LZ4_CONTENT_SIZE | LZ4_CONTENT_CHECKSUM | LZ4_BLOCK_CHECKSUM, 7, size),
                        lz4Stored(PLAIN),
                        checksum,
                        lz4End(),
                        checksum));
        cases.storedOnce(
                "lz4-content-checksum-wrong",
                "a frame with the checksum of another content",
                Compression.LZ4,
                join(lz4Header(flags | LZ4_CONTENT_CHECKSUM, 4, none), content, little(xxHash(PLAIN) + 1L, 4)));
        cases.storedOnce(
                "lz4-content-size-wrong",
                "a frame that says another size of its content",
                Compression.LZ4,
                join(lz4Header(flags | LZ4_CONTENT_SIZE, 4, little(PLAIN.length + 1L, 8)), content));
        cases.stores(
                "lz4-bytes-behind",
                "a second frame, which nobody reads: the first has all records",
                Compression.LZ4,
                join(lz4Header(flags, 4, none), content, lz4Header(flags, 4, none), content));
        cases.refuses(
                "lz4-frames",
                "records that go on in a second frame",
                ErrorCode.CORRUPT_BATCH,
                Compression.LZ4,
                join(
                        lz4Header(flags, 4, none),
                        lz4Stored(half),
                        lz4End(),
                        lz4Header(flags, 4, none),
                        lz4Stored(rest),
                        lz4End()));
        cases.refuses(
                "lz4-linked-blocks",
                "blocks that refer to those before them, which Kafka does not read either",
                ErrorCode.CORRUPT_BATCH,
                Compression.LZ4,
                join(lz4Header(LZ4_VERSION_1, 4, none), content));
        cases.refuses(
                "lz4-legacy",
                "a frame as the first versions of the lz4 command wrote it",
                ErrorCode.CORRUPT_BATCH,
                Compression.LZ4,
                join(little(LZ4_LEGACY_MAGIC, 4), lz4Stored(PLAIN)));
        cases.refuses(
                "lz4-block-checksum-wrong",
                "a block with the checksum of another",
                ErrorCode.CORRUPT_BATCH,
                Compression.LZ4,
                join(lz4Header(flags | LZ4_BLOCK_CHECKSUM, 4, none), lz4Stored(PLAIN), new byte[4], lz4End()));
        cases.refuses(
                "lz4-unended",
                "a frame without the mark of its end",
                ErrorCode.CORRUPT_BATCH,
                Compression.LZ4,
                join(lz4Header(flags, 4, none), lz4Stored(PLAIN)));
    }

    private void zstd() {
        byte[] half = Arrays.copyOf(PLAIN, 20);
        byte[] rest = Arrays.copyOfRange(PLAIN, 20, PLAIN.length);
        byte[] content = zstdStored(true, PLAIN);
        cases.stores("zstd-window-1-kib", "the smallest window", Compression.ZSTD, join(zstdHeader(10), content));
        cases.stores(
                "zstd-window-128-mib",
                "the window of level 22, the largest without --long",
                Compression.ZSTD,
                join(zstdHeader(27), content));
        cases.refuses(
                "zstd-window-256-mib",
                "a window that takes --long=28 to read",
                ErrorCode.CORRUPT_BATCH,
                Compression.ZSTD,
                join(zstdHeader(28), content));
        cases.stores(
                "zstd-single-segment",
                "a frame that says the content's size instead of a window",
                Compression.ZSTD,
                join(little(ZSTD_MAGIC, 4), bytes(0x20, PLAIN.length), content));
        cases.stores(
                "zstd-blocks",
                "two blocks, a record across them, and an empty one at the end",
                Compression.ZSTD,
                join(zstdHeader(17), zstdStored(false, half), zstdStored(false, rest), zstdStored(true, new byte[0])));
        byte[] skippable = join(little(ZSTD_SKIPPABLE_MAGIC, 4), little(3, 4), bytes(1, 2, 3));
        cases.stores(
                "zstd-frames",
                "two frames, a record across them, with a skippable and an empty one in between",
                Compression.ZSTD,
                join(
                        zstdHeader(17),
                        zstdStored(true, half),
                        skippable,
                        zstdHeader(17),
                        zstdStored(true, new byte[0]),
                        zstdHeader(17),
                        zstdStored(true, rest)));
        cases.refuses(
                "zstd-cut",
                "a frame without its last block",
                ErrorCode.CORRUPT_BATCH,
                Compression.ZSTD,
                join(zstdHeader(17), zstdStored(false, PLAIN)));
        cases.refuses(
                "zstd-dictionary",
                "a frame that needs a dictionary",
                ErrorCode.CORRUPT_BATCH,
                Compression.ZSTD,
                join(little(ZSTD_MAGIC, 4), bytes(1, 7 << 3, 9), content));
        cases.refuses(
                "zstd-bytes-behind",
                "bytes behind the last frame that begin none",
                ErrorCode.CORRUPT_BATCH,
                Compression.ZSTD,
                join(zstdHeader(17), content, new byte[8]));
    }

    private void sizes() {
        for (Compression compression :
                List.of(Compression.GZIP, Compression.SNAPPY, Compression.LZ4, Compression.ZSTD)) {
            cases.refuses(
                    compression + "-empty",
                    "no bytes at all where the records should be",
                    ErrorCode.CORRUPT_BATCH,
                    compression,
                    new byte[0]);
        }
        int inflatedBytesMax = BATCH_BYTES_MAX * BatchValidator.INFLATED_TO_MAX_BYTES;
        LogRecord large = recordOf(inflatedBytesMax);
        cases.stores(
                "zstd-largest",
                "as many bytes inflated as brokers allow, 32 times the largest batch",
                List.of(large),
                Compression.ZSTD,
                inZstd(large));
        LogRecord tooLarge = recordOf(inflatedBytesMax + 1);
        cases.refuses(
                "zstd-too-large",
                "one byte more",
                ErrorCode.RECORD_TOO_LARGE,
                List.of(tooLarge),
                Compression.ZSTD,
                inZstd(tooLarge));
        LogRecord run = new LogRecord(0, TIME, null, run(200_000), List.of());
        byte[] head = Arrays.copyOf(plain(List.of(run)), 16);
        int left = plain(List.of(run)).length - head.length - 1;
        cases.stores(
                "lz4-large-blocks",
                "blocks of 64 KiB, each of which grows to that from a few bytes",
                List.of(run),
                Compression.LZ4,
                join(
                        lz4Header(LZ4_VERSION_1 | LZ4_INDEPENDENT, 4, new byte[0]),
                        lz4Stored(head),
                        lz4Run((byte) 'a', 1 << 16),
                        lz4Run((byte) 'a', 1 << 16),
                        lz4Run((byte) 'a', 1 << 16),
                        lz4Run((byte) 'a', left - 3 * (1 << 16)),
                        lz4Stored(new byte[1]),
                        lz4End()));
    }

    /** A record whose plain form has so many bytes. */
    private static LogRecord recordOf(int plainBytes) {
        int others = plain(List.of(new LogRecord(0, TIME, null, run(plainBytes - 100), List.of()))).length
                - (plainBytes - 100);
        return new LogRecord(0, TIME, null, run(plainBytes - others), List.of());
    }

    private static byte[] inZstd(LogRecord record) {
        byte[] plain = plain(List.of(record));
        int valueBytes = record.value() == null ? 0 : record.value().length;
        int headBytes = plain.length - valueBytes - 1;
        return join(
                zstdHeader(17),
                zstdStored(false, Arrays.copyOf(plain, headBytes)),
                zstdRun((byte) 'a', valueBytes),
                zstdStored(true, new byte[1]));
    }

    private static byte[] run(int length) {
        byte[] run = new byte[length];
        Arrays.fill(run, (byte) 'a');
        return run;
    }

    private static byte[] repeated(byte[] once, int times) {
        byte[][] all = new byte[times][];
        Arrays.fill(all, once);
        return join(all);
    }
}
