/**
 * The types with which {@code TopicConfig} declares the settings of a topic. A {@link
 * io.flotilla.metadata.setting.TopicSetting} has {@link io.flotilla.metadata.setting.SettingValues}, which parse and
 * validate its text.
 */
@NullMarked
package io.flotilla.metadata.setting;

import org.jspecify.annotations.NullMarked;
