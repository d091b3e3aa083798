package io.flotilla.cli.topic;

import io.flotilla.cli.output.DurationFormat;
import io.flotilla.cli.output.View;
import io.flotilla.client.MirrorAdmin;
import io.flotilla.client.TopicDescription;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** What {@code topic show} adds for a mirror topic. */
final class MirrorTopicView {
    private MirrorTopicView() {}

    /** Returns a view of a topic that also says that it is a mirror topic, before its settings. */
    static View<TopicDescription> of(View<TopicDescription> view, MirrorAdmin.Topic mirror) {
        return new View<>(
                view.name(),
                view.nameOf(),
                topic -> {
                    Map<String, Object> fields =
                            new LinkedHashMap<>(view.fields().apply(topic));
                    fields.put("mirror", fields(mirror));
                    return fields;
                },
                view.columns(),
                topic -> {
                    List<String> lines = new ArrayList<>(List.of(
                            "",
                            "This topic is a read-only mirror of a topic in another cluster. " + stateOf(mirror),
                            "It cannot be written or trimmed, and its retention settings do not apply, until"
                                    + " `flotilla mirror promote`."));
                    lines.addAll(view.details().apply(topic));
                    return lines;
                });
    }

    private static Map<String, Object> fields(MirrorAdmin.Topic mirror) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("sourceTopicId", mirror.sourceTopicId());
        fields.put("state", mirror.state().name().toLowerCase(Locale.ROOT));
        return fields;
    }

    private static String stateOf(MirrorAdmin.Topic mirror) {
        return switch (mirror.state()) {
            case UNKNOWN -> "Its mirror has not reported yet.";
            case CATCHING_UP -> "Its mirror is catching up.";
            case FOLLOWING -> "Its lag is " + DurationFormat.text(mirror.lag().orElseThrow()) + ".";
            case STOPPED -> "Partitions have stopped; `flotilla mirror status` shows why.";
            case NOT_RUNNING -> "Its mirror is not running.";
        };
    }
}
