package io.flotilla.architecture;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;

/** Flotilla's main classes, without generated and relocated code. They are imported once for all tests of a JVM. */
final class MainClasses {
    static final JavaClasses ALL = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(location -> !location.contains("/io/flotilla/thirdparty/") && !location.contains("/v1/"))
            .importPackages("io.flotilla");

    private MainClasses() {}
}
