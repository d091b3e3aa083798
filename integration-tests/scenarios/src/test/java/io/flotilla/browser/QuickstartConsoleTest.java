package io.flotilla.browser;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("console")
final class QuickstartConsoleTest {
    @Test
    void shouldPrintTheUrlOfAConsoleThatShowsItsBrokers(@TempDir Path directory) throws IOException {
        try (Launched quickstart = Launched.start(directory, "quickstart");
                Browser browser = new Browser()) {
            String url = quickstart.printed("console");

            Browser.patiently().ignoreExceptions().until(() -> {
                try (InputStream page = URI.create(url).toURL().openStream()) {
                    return page.read() > 0;
                }
            });
            browser.open(url);

            browser.awaitText("of 3", "quickstart");
        }
    }
}
