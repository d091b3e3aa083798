package io.flotilla.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import io.flotilla.chaos.fault.FaultId;
import org.junit.jupiter.api.Test;

/** Keeps the checker independent: it knows histories, but not the code that produces them. */
final class ChaosArchitectureTest {
    private static final String HISTORY = "io.flotilla.chaos.history..";
    private static final String CHECK = "io.flotilla.chaos.check..";

    private final JavaClasses main = MainClasses.ALL;

    @Test
    void shouldKeepTheCheckerToHistories() {
        noClasses()
                .that()
                .resideInAPackage(CHECK)
                .should()
                .dependOnClassesThat(resideInAnyPackage(allBut("history", "check"))
                        .and(not(type(FaultId.class)))) // the names of faults, which histories have too
                .check(main);
    }

    @Test
    void shouldKeepHistoriesToThemselves() {
        noClasses()
                .that()
                .resideInAPackage(HISTORY)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(allBut("history"))
                .check(main);
    }

    @Test
    void shouldKeepPlansFreeOfClusters() {
        noClasses()
                .that()
                .resideInAPackage("io.flotilla.chaos.plan..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(allBut("plan", "fault"))
                .check(main);
    }

    /** Returns all of Flotilla's packages except the named packages of the chaos harness. */
    private String[] allBut(String... names) {
        String alternatives = String.join("|", names);
        return main.stream()
                .map(type -> type.getPackageName())
                .filter(name -> name.startsWith("io.flotilla"))
                .filter(name -> !name.matches("io\\.flotilla\\.chaos\\.(" + alternatives + ")(\\..*)?"))
                .distinct()
                .toArray(String[]::new);
    }
}
