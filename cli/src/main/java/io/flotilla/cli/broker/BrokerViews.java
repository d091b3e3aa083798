package io.flotilla.cli.broker;

import io.flotilla.cli.operation.PlanViews;
import io.flotilla.cli.output.Column;
import io.flotilla.cli.output.Table;
import io.flotilla.cli.output.View;
import io.flotilla.client.Admin;
import io.flotilla.client.BrokerAlarm;
import io.flotilla.client.BrokerAvailability;
import io.flotilla.client.BrokerDescription;
import io.flotilla.client.BrokerReport;
import io.flotilla.client.BrokerStatus;
import io.flotilla.client.OperationPlan;
import io.flotilla.client.ReplicaDescription;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** How brokers are printed. */
public final class BrokerViews {

    public static final View<BrokerDescription> BROKER = View.plain(
            "Broker",
            broker -> Integer.toString(broker.brokerId()),
            BrokerViews::fields,
            List.of(
                    Column.number("BROKER", BrokerDescription::brokerId),
                    Column.text("ADDRESS", broker -> broker.address().toString()),
                    Column.text("RACK", broker -> broker.rack().isEmpty() ? "-" : broker.rack()),
                    Column.number("LEADERS", BrokerDescription::leaderCount),
                    Column.number("REPLICAS", BrokerDescription::replicaCount),
                    Column.text("STATUS", BrokerViews::availability),
                    Column.text("SINCE", broker -> broker.registeredAt().toString())));

    private static final List<Column<ReplicaDescription>> REPLICA_COLUMNS = List.of(
            Column.text("TOPIC", replica -> replica.partition().topic()),
            Column.number("PARTITION", replica -> replica.partition().partition()),
            Column.text("ROLE", BrokerViews::role),
            Column.number("EPOCH", ReplicaDescription::leaderEpoch),
            Column.number("LOG-START", ReplicaDescription::logStartOffset),
            Column.number("HIGH-WATERMARK", ReplicaDescription::highWatermark),
            Column.number("APPLIED", ReplicaDescription::appliedIndex));

    private static final List<Column<BrokerAlarm>> ALARM_COLUMNS =
            List.of(Column.text("ALARM", BrokerAlarm::kind), Column.text("MESSAGE", BrokerAlarm::message));

    private static final List<Column<BrokerReport.Listener>> LISTENER_COLUMNS = List.of(
            Column.text("LISTENER", BrokerReport.Listener::name),
            Column.text("PROTOCOL", BrokerReport.Listener::protocol),
            Column.text("BOUND", BrokerReport.Listener::bound),
            Column.text("ADVERTISED", listener -> listener.advertised().isEmpty() ? "-" : listener.advertised()));

    static final View<BrokerReport> STATUS = new View<>(
            "BrokerStatus",
            report -> Integer.toString(report.status().brokerId()),
            BrokerViews::fields,
            List.of(
                    Column.number("BROKER", report -> report.status().brokerId()),
                    Column.text("VERSION", report -> report.status().version()),
                    Column.number(
                            "REPLICAS", report -> report.status().replicas().size()),
                    Column.text("CLUSTER", report -> report.status().clusterId())),
            report -> Stream.of(
                            Table.afterBlankLine(ALARM_COLUMNS, report.alarms()),
                            Table.afterBlankLine(LISTENER_COLUMNS, report.listeners()),
                            Table.afterBlankLine(
                                    REPLICA_COLUMNS, report.status().replicas()))
                    .flatMap(List::stream)
                    .toList());

    static final View<BrokerReport.Setting> SETTING = View.plain(
            "BrokerSetting",
            BrokerReport.Setting::name,
            BrokerViews::fields,
            List.of(
                    Column.text("NAME", BrokerReport.Setting::name),
                    Column.text("SOURCE", setting -> setting.isDefault() ? "default" : "set"),
                    Column.text("VALUE", BrokerReport.Setting::value)));

    private BrokerViews() {}

    /** A broker with the moves that its decommission would cause. */
    static View<BrokerDescription> leavingBroker(OperationPlan plan) {
        View<BrokerDescription> plain = BROKER;
        Column<BrokerDescription> moves =
                Column.number("MOVES", broker -> plan.moves().size());
        return View.plain(
                plain.name(),
                plain.nameOf(),
                broker -> {
                    Map<String, Object> fields =
                            new LinkedHashMap<>(plain.fields().apply(broker));
                    fields.put(
                            "moves",
                            plan.moves().stream().map(PlanViews.MOVE.fields()).toList());
                    return fields;
                },
                Stream.concat(plain.columns().stream(), Stream.of(moves)).toList());
    }

    /** @throws Refused UNKNOWN_BROKER */
    static BrokerDescription find(Admin admin, int brokerId) {
        return admin.describeCluster().brokers().stream()
                .filter(broker -> broker.brokerId() == brokerId)
                .findFirst()
                .orElseThrow(() -> new Refused(ErrorCode.UNKNOWN_BROKER, "the cluster has no broker " + brokerId));
    }

    @SuppressWarnings("NullAway") // the tree holds null for JSON's null
    private static Map<String, Object> fields(BrokerDescription broker) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("id", broker.brokerId());
        fields.put("host", broker.address().host());
        fields.put("port", broker.address().port());
        fields.put("rack", broker.rack());
        fields.put("directoryId", broker.directoryId());
        fields.put("registeredAt", broker.registeredAt());
        fields.put("leaderCount", broker.leaderCount());
        fields.put("replicaCount", broker.replicaCount());
        fields.put("inService", broker.availability().isInService());
        fields.put("draining", broker.availability().draining());
        fields.put("leaving", broker.availability().leaving());
        fields.put("diskFull", broker.availability().diskFull());
        fields.put("fencedSince", broker.availability().fencedSince().orElse(null));
        return fields;
    }

    /** Returns {@code in-service}, or every reason why the broker is not in service. */
    public static String availability(BrokerDescription broker) {
        BrokerAvailability availability = broker.availability();
        List<String> reasons = new ArrayList<>();
        if (availability.draining()) {
            reasons.add("draining");
        }
        if (availability.leaving()) {
            reasons.add("leaving");
        }
        if (availability.diskFull()) {
            reasons.add("disk full");
        }
        availability.fencedSince().ifPresent(since -> reasons.add("fenced since " + since));
        return reasons.isEmpty() ? "in-service" : String.join(", ", reasons);
    }

    private static Map<String, Object> fields(BrokerReport report) {
        BrokerStatus status = report.status();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("id", status.brokerId());
        fields.put("clusterId", status.clusterId());
        fields.put("version", status.version());
        fields.put(
                "replicas", status.replicas().stream().map(BrokerViews::fields).toList());
        fields.put("alarms", report.alarms().stream().map(BrokerViews::fields).toList());
        fields.put(
                "listeners",
                report.listeners().stream().map(BrokerViews::fields).toList());
        return fields;
    }

    private static Map<String, Object> fields(BrokerReport.Setting setting) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", setting.name());
        fields.put("value", setting.value());
        fields.put("default", setting.isDefault());
        return fields;
    }

    private static Map<String, Object> fields(BrokerReport.Listener listener) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", listener.name());
        fields.put("protocol", listener.protocol());
        fields.put("bound", listener.bound());
        fields.put("advertised", listener.advertised());
        return fields;
    }

    private static Map<String, Object> fields(BrokerAlarm alarm) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("kind", alarm.kind());
        fields.put("message", alarm.message());
        fields.put("critical", alarm.critical());
        return fields;
    }

    private static Map<String, Object> fields(ReplicaDescription replica) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("topic", replica.partition().topic());
        fields.put("partition", replica.partition().partition());
        fields.put("role", role(replica));
        fields.put("leaderEpoch", replica.leaderEpoch());
        fields.put("logStartOffset", replica.logStartOffset());
        fields.put("highWatermark", replica.highWatermark());
        fields.put("appliedIndex", replica.appliedIndex());
        return fields;
    }

    private static String role(ReplicaDescription replica) {
        return replica.role().name().toLowerCase(Locale.ROOT);
    }
}
