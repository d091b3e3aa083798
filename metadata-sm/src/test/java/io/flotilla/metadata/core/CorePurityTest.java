package io.flotilla.metadata.core;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Test;

/** The rules depend only on collections and our own values. */
class CorePurityTest {
    @Test
    void shouldKnowNoClockThreadFileOrLogger() {
        JavaClasses core = new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages(
                        "io.flotilla.metadata.archive",
                        "io.flotilla.metadata.core",
                        "io.flotilla.metadata.group",
                        "io.flotilla.metadata.transaction");

        classes()
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "java.lang..",
                        "java.util",
                        "java.util.function",
                        "java.util.regex",
                        "java.util.stream",
                        "com.google.errorprone.annotations",
                        "io.flotilla.metadata",
                        "io.flotilla.metadata.access",
                        "io.flotilla.metadata.archive",
                        "io.flotilla.metadata.core..",
                        "io.flotilla.metadata.group",
                        "io.flotilla.metadata.setting",
                        "io.flotilla.metadata.transaction",
                        "io.flotilla.protocol.error",
                        "io.flotilla.protocol.text",
                        "io.flotilla.raftlog.feature",
                        "io.flotilla.raftlog.partition",
                        "io.flotilla.raftlog.raft",
                        "org.jspecify.annotations")
                .check(core);
    }

    @Test
    void shouldKeepAccessToCollectionsAndHashFunctions() {
        JavaClasses access = new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages("io.flotilla.metadata.access");

        classes()
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "java.lang..",
                        "java.nio.charset",
                        "java.security..",
                        "java.util",
                        "java.util.function",
                        "java.util.regex",
                        "java.util.stream",
                        "javax.crypto..",
                        "com.google.errorprone.annotations",
                        "io.flotilla.metadata.access",
                        "io.flotilla.protocol.error",
                        "org.jspecify.annotations")
                .check(access);
    }
}
