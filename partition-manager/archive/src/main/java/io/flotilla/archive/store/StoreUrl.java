package io.flotilla.archive.store;

import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The location of an object store. */
public sealed interface StoreUrl {
    /** A directory that all brokers see. */
    record Directory(Path path) implements StoreUrl {
        @Override
        public String toString() {
            return "file:" + path;
        }
    }

    /** @param prefix of all keys; empty, or ends with a slash */
    record S3(String bucket, String prefix) implements StoreUrl {
        @Override
        public String toString() {
            return "s3://" + bucket + (prefix.isEmpty() ? "" : "/" + prefix.substring(0, prefix.length() - 1));
        }
    }

    /**
     * Parses {@code s3://bucket/prefix}, {@code file:/path}, {@code file:///path} or an absolute path. Nothing is percent-decoded.
     *
     * @throws IllegalArgumentException with the reason, which does not repeat the text because that may contain a secret
     */
    static StoreUrl parse(String text) {
        String url = text.strip();
        Matcher s3 = Pattern.compile("(?i)s3a?://([^/]*)/*(.*?)/*").matcher(url);
        if (s3.matches()) {
            if (!s3.group(1).matches("[A-Za-z0-9][A-Za-z0-9._-]{1,254}") || url.matches(".*[@?].*")) {
                throw new IllegalArgumentException("must have only a bucket and a prefix, as in s3://bucket/prefix;"
                        + " the endpoint and the credentials are the brokers' settings archive.s3.*");
            }
            return new S3(s3.group(1), s3.group(2).isEmpty() ? "" : s3.group(2) + "/");
        }
        Matcher file = Pattern.compile("(?i)(?:file:(?://)?)?(/(?!/).*)").matcher(url);
        if (!file.matches() || url.matches("(?i)file://[^/].*") || url.indexOf('\0') >= 0) {
            throw new IllegalArgumentException("must be s3://bucket/prefix, or file: and an absolute path");
        }
        return new Directory(Path.of(file.group(1)).normalize());
    }
}
