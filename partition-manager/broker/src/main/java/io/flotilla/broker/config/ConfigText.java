package io.flotilla.broker.config;

import io.flotilla.protocol.text.SettingValue;
import java.util.Map;

/** Formats settings as a properties file that a broker can start with. */
final class ConfigText {
    private ConfigText() {}

    /** Every setting with its documentation, in the order of {@link BrokerKeys#ALL}. */
    static String of(Map<ConfigKey, Setting> settings) {
        StringBuilder text = new StringBuilder();
        for (ConfigKey key : BrokerKeys.ALL) {
            text.append("# ").append(key.doc()).append('\n');
            Setting setting = settings.get(key);
            if (setting != null) {
                text.append("# ").append(origin(setting)).append('\n');
                text.append(key.name()).append('=').append(text(setting));
            } else if (key.defaultValue() == null) {
                text.append("# ").append(key.name()).append("= (required)");
            } else {
                text.append("# ").append(key.name()).append('=').append(key.defaultValue());
            }
            text.append("\n\n");
        }
        return text.toString();
    }

    private static String origin(Setting setting) {
        return setting.isConverted() ? setting.origin() : "from " + setting.origin();
    }

    private static String text(Setting setting) {
        String value = setting.fault().isPresent() ? setting.value() : SettingValue.inFile(setting.value());
        return value.replace("\\", "\\\\");
    }
}
