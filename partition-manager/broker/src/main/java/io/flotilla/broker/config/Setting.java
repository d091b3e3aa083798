package io.flotilla.broker.config;

import io.flotilla.broker.config.RawSetting.Source;
import io.flotilla.protocol.text.SettingValue;
import java.util.Optional;

/**
 * The value of a known setting.
 *
 * @param written the raw setting
 * @param value without quotation marks and surrounding whitespace
 * @param fault why the value is invalid, if it is
 */
record Setting(RawSetting written, String value, Optional<ConfigProblem> fault) {
    private static final String CONVERTED = "from ";

    /** Creates a default or derived value. */
    Setting(String name, String value, String origin) {
        this(new RawSetting(name, value, Source.PROGRAM, origin), value, Optional.empty());
    }

    /** Parses a raw setting. */
    static Setting of(RawSetting written) {
        Setting setting = new Setting(written, SettingValue.trim(written.value()), Optional.empty());
        if (written.fault().isPresent()) {
            ConfigProblem fault = written.fault().get();
            return setting.unusable(fault.why(), fault.remedy());
        }
        try {
            return setting.with(
                    written.source() == Source.PROGRAM
                            ? written.value().strip()
                            : SettingValue.of(written.value(), written.source() == Source.FILE));
        } catch (IllegalArgumentException unclear) {
            return setting.unusable(unclear);
        }
    }

    /** Returns the name or alias under which it was set. */
    String name() {
        return written.name();
    }

    /** Returns where it was set, for messages. */
    String origin() {
        return written.origin();
    }

    /** Returns whether it was derived from another setting, which {@link #origin} then names. */
    boolean isConverted() {
        return origin().startsWith(CONVERTED);
    }

    Setting with(String changed) {
        return new Setting(written, changed, fault);
    }

    Setting unusable(String why, String remedy) {
        return withFault(problem(why, remedy));
    }

    Setting unusable(IllegalArgumentException wrong) {
        ConfigProblem problem = ConfigProblem.of(String.valueOf(wrong.getMessage()), "correct the value");
        return unusable(problem.why(), problem.remedy());
    }

    /** @param problem already names the setting, as {@link #problem} does */
    Setting withFault(ConfigProblem problem) {
        return new Setting(written, value, Optional.of(problem));
    }

    /** Returns a problem that names the setting, its value and its origin. */
    ConfigProblem problem(String why, String remedy) {
        return new ConfigProblem(name() + " = '" + value + "' (" + origin() + "): " + why, remedy);
    }
}
