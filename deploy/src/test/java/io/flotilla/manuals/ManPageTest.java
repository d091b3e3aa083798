package io.flotilla.manuals;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

class ManPageTest {
    @Test
    void shouldKeepTheTextOfExamplesFromRoff() {
        CommandSpec verb = CommandSpec.create();
        verb.usageMessage().description(".hidden --key '\\t' …");
        CommandSpec root = CommandSpec.create().name("tool").addSubcommand("verb", verb);
        root.usageMessage().description("Does things.");

        String page = ManPage.of(new CommandLine(root), "1.0");

        assertThat(page.lines())
                .contains("tool \\- Does things.", ".SS tool verb", "\\&.hidden \\-\\-key \\(aq\\et\\(aq \\[u2026]");
    }
}
