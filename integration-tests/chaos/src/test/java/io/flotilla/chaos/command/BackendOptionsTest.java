package io.flotilla.chaos.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.chaos.fault.FaultId;
import java.util.EnumSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;

class BackendOptionsTest {
    @Command
    private static final class Host {
        @Mixin
        private final BackendOptions options = new BackendOptions();
    }

    private static BackendOptions parse(String... arguments) {
        Host host = new Host();
        new CommandLine(host).setCaseInsensitiveEnumValuesAllowed(true).parseArgs(arguments);
        return host.options;
    }

    @Test
    void shouldTakeAllFormsOfAFaultByItsNumber() {
        BackendOptions options = parse("--faults", "N1,n9");

        assertThat(options.faults()).containsExactlyInAnyOrder(FaultId.KILL, FaultId.LOSSY_LINK, FaultId.DAMAGED_LINK);
    }

    @Test
    void shouldMissOnlyFaultsOfWhichNoFormIsPossible() {
        BackendOptions options = parse("--faults", "N1,N9,N17");

        assertThat(options.unsupported(EnumSet.of(FaultId.KILL, FaultId.DAMAGED_LINK)))
                .containsExactly(FaultId.POWER_LOSS);
    }

    @Test
    void shouldTakeAllFaultsAndMissNoneIfNoneIsNamed() {
        BackendOptions options = parse();

        assertThat(options.faults()).isEqualTo(EnumSet.range(FaultId.KILL, FaultId.FAILPOINT));
        assertThat(options.unsupported(EnumSet.noneOf(FaultId.class))).isEmpty();
    }

    @Test
    void shouldRefuseWhatIsNoNumberOfAFault() {
        assertThatThrownBy(() -> parse("--faults", "N99"))
                .isInstanceOf(ParameterException.class)
                .hasMessageContaining("N1 to N36");
    }

    @ParameterizedTest
    @CsvSource({"512, 512", "512MiB, 512", "1GiB, 1024"})
    void shouldTakeAHeapInMebibytesOrWithAUnit(String heap, int mib) {
        assertThat(parse("--heap", heap).heapMib()).isEqualTo(mib);
    }
}
