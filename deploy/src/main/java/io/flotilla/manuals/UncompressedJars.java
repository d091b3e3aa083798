package io.flotilla.manuals;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/** Copies jars without compression, so that the archive compresses them as a whole. */
public final class UncompressedJars {
    private UncompressedJars() {}

    /** @param arguments the build directory; a jar that its directory {@code archived} already has is skipped */
    public static void main(String[] arguments) throws IOException {
        Path build = Path.of(arguments[0]);
        for (String directory : List.of("lib", "tools")) {
            try (DirectoryStream<Path> jars = Files.newDirectoryStream(build.resolve(directory), "*.jar")) {
                for (Path jar : jars) {
                    Path target = build.resolve("archived").resolve(build.relativize(jar));
                    if (!Files.exists(target)) {
                        copy(jar, build.resolve("uncompressed.part"), target);
                    }
                }
            }
        }
    }

    private static void copy(Path jar, Path partial, Path target) throws IOException {
        try (ZipFile in = new ZipFile(jar.toFile());
                ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(partial)))) {
            for (ZipEntry entry : in.stream().toList()) {
                ZipEntry stored = new ZipEntry(entry);
                stored.setMethod(ZipEntry.STORED);
                stored.setCompressedSize(entry.getSize());
                out.putNextEntry(stored);
                try (InputStream content = in.getInputStream(entry)) {
                    content.transferTo(out);
                }
            }
        }
        Files.move(partial, target);
    }
}
