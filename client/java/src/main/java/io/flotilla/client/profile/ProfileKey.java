package io.flotilla.client.profile;

import java.util.Arrays;
import java.util.Optional;

/** The keys of a profile, each with its environment variable. */
public enum ProfileKey {
    BOOTSTRAP("bootstrap", "FLOTILLA_BOOTSTRAP"),
    TLS("tls", "FLOTILLA_TLS"),
    // Without CLIENT, these would be the broker's own variables.
    TLS_CA_FILE("tls.ca.file", "FLOTILLA_CLIENT_TLS_CA_FILE"),
    TLS_CERTIFICATE_FILE("tls.certificate.file", "FLOTILLA_CLIENT_TLS_CERTIFICATE_FILE"),
    TLS_KEY_FILE("tls.key.file", "FLOTILLA_CLIENT_TLS_KEY_FILE"),
    USER("user", "FLOTILLA_USER"),
    PASSWORD("password", "FLOTILLA_PASSWORD"),
    PASSWORD_FILE("password.file", "FLOTILLA_PASSWORD_FILE");

    private final String text;
    private final String variable;

    ProfileKey(String text, String variable) {
        this.text = text;
        this.variable = variable;
    }

    static Optional<ProfileKey> named(String name) {
        return Arrays.stream(values())
                .filter(key -> key.text.equalsIgnoreCase(name))
                .findFirst();
    }

    /** Returns the key as files spell it. */
    public String text() {
        return text;
    }

    String variable() {
        return variable;
    }

    boolean isTlsFile() {
        return text.startsWith("tls.");
    }

    boolean isFile() {
        return text.endsWith(".file");
    }

    boolean isPassword() {
        return this == PASSWORD || this == PASSWORD_FILE;
    }
}
