package io.flotilla.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.metadata.group.GroupCommand;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class CommandTimestampsTest {
    static Stream<Class<?>> commandsWithATime() {
        return Stream.of(MetadataCommand.class, GroupCommand.class)
                .flatMap(kind -> Arrays.stream(kind.getPermittedSubclasses()))
                .filter(command -> Arrays.stream(command.getRecordComponents())
                        .anyMatch(component -> component.getName().matches(".*[aA]tMillis")));
    }

    /** What a proposer's wall clock says must not stay in any command. */
    @ParameterizedTest
    @MethodSource("commandsWithATime")
    void shouldBeReplacedInEveryCommandThatTellsATime(Class<?> command) throws NoSuchMethodException {
        assertThat(command.getDeclaredMethod("stampedAt", long.class)).isNotNull();
    }
}
