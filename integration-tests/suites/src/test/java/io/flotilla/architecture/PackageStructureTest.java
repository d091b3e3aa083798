package io.flotilla.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.library.dependencies.SliceRule;
import io.flotilla.client.ClientSettings;
import io.flotilla.client.FlotillaClient;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Keeps packages small and free of cycles. The exceptions are all in the released API of the Java client. */
final class PackageStructureTest {
    private static final int CLASSES_MAX = 30;

    private final SliceRule noCycles =
            slices().matching("io.flotilla.(**)").should().beFreeOfCycles();

    /** The client's entry point creates its implementation, and its settings can be loaded from a profile. */
    @Test
    void shouldHaveNoCyclesBetweenPackages() {
        noCycles.ignoreDependency(belongToAnyOf(FlotillaClient.class), alwaysTrue())
                .ignoreDependency(belongToAnyOf(ClientSettings.class), resideInAPackage("io.flotilla.client.profile"))
                .check(MainClasses.ALL);
    }

    @Test
    void shouldDetectACycle() {
        assertThatThrownBy(() -> noCycles.check(MainClasses.ALL))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("client.runtime");
    }

    @Test
    void shouldHaveFewClassesInEachPackage() {
        Map<String, Long> sizes = MainClasses.ALL.stream()
                .filter(JavaClass::isTopLevelClass)
                .collect(groupingBy(JavaClass::getPackageName, counting()));

        assertThat(sizes.keySet())
                .filteredOn(name -> sizes.getOrDefault(name, 0L) > CLASSES_MAX)
                .containsExactly("io.flotilla.client");
    }
}
