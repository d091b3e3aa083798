package io.flotilla.metadata.store;

import io.flotilla.metadata.RuntimeSettings;
import io.flotilla.metadata.SettingScope;
import io.flotilla.metadata.v1.RuntimeSettingsState;
import io.flotilla.metadata.v1.ScopedSettings;
import io.flotilla.metadata.v1.SettingScopeState;
import java.util.HashMap;
import java.util.Map;

/** Encodes and decodes run-time settings within images, deltas and commands. */
final class SettingsFormat {
    private SettingsFormat() {}

    static RuntimeSettingsState messageOf(RuntimeSettings settings) {
        RuntimeSettingsState.Builder message = RuntimeSettingsState.newBuilder();
        settings.byScope()
                .forEach((scope, values) -> message.addScopes(
                        ScopedSettings.newBuilder().setScope(messageOf(scope)).putAllValues(values)));
        return message.build();
    }

    static RuntimeSettings settingsOf(RuntimeSettingsState message) {
        Map<SettingScope, Map<String, String>> byScope = new HashMap<>();
        message.getScopesList().forEach(scoped -> byScope.put(scopeOf(scoped.getScope()), scoped.getValuesMap()));
        return new RuntimeSettings(byScope);
    }

    static SettingScopeState messageOf(SettingScope scope) {
        return switch (scope.kind()) {
            case CLUSTER -> SettingScopeState.getDefaultInstance();
            case BROKER ->
                SettingScopeState.newBuilder().setBrokerId(scope.name()).build();
            case GROUP -> SettingScopeState.newBuilder().setGroup(scope.name()).build();
        };
    }

    static SettingScope scopeOf(SettingScopeState message) {
        return switch (message.getOwnerCase()) {
            case OWNER_NOT_SET -> SettingScope.CLUSTER;
            case BROKER_ID -> new SettingScope(SettingScope.Kind.BROKER, message.getBrokerId());
            case GROUP -> SettingScope.group(message.getGroup());
        };
    }
}
