package io.flotilla.junit;

import io.flotilla.broker.embedded.EmbeddedCluster;
import io.flotilla.client.FlotillaClient;
import io.flotilla.client.NewTopic;
import io.flotilla.junit.FlotillaTest.Life;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Starts a cluster before tests and stops it after them. Use {@link FlotillaTest} on the class, or register it in a field:
 *
 * <pre>{@code
 * @RegisterExtension
 * static final FlotillaExtension flotilla = FlotillaExtension.builder().brokers(3).topic("orders", 6).build();
 * }</pre>
 *
 * <p>With a static field, all tests of the class share one cluster; with an instance field, each test has its own. Tests get
 * it from {@link #cluster()} and {@link #client()}, or as parameters of these types. A test that injects faults into a
 * shared cluster should restore it afterward.
 *
 * <p>Threading: called by JUnit; tests that share a cluster may run concurrently.
 */
public final class FlotillaExtension
        implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback, ParameterResolver {
    private static final String RUNNING = "running";

    private final Namespace namespace = Namespace.create(FlotillaExtension.class, this);

    /** Null if the annotation defines the cluster. */
    private final @Nullable ClusterPlan ownPlan;

    private volatile @Nullable RunningCluster current;

    /** Used by {@link FlotillaTest}, which provides the settings. */
    public FlotillaExtension() {
        this.ownPlan = null;
    }

    private FlotillaExtension(ClusterPlan plan) {
        this.ownPlan = plan;
    }

    public static Builder builder() {
        return new Builder();
    }

    /** Defines the cluster. The default is one broker with default settings and no topics. */
    public static final class Builder {
        private int brokers = 1;
        private final Map<String, String> settings = new LinkedHashMap<>();
        private final List<RequestedTopic> topics = new ArrayList<>();

        private record RequestedTopic(String name, int partitions) {}

        private final List<NewTopic> completeTopics = new ArrayList<>();

        private Builder() {}

        /** @param count 1 to 9 */
        public Builder brokers(int count) {
            brokers = count;
            return this;
        }

        /** Sets a setting on every broker, by its name in the configuration file. */
        public Builder setting(String name, String value) {
            settings.put(name, value);
            return this;
        }

        /** Adds a topic that is created before the first test, with three replicas or one on each broker if there are fewer. */
        public Builder topic(String name, int partitions) {
            topics.add(new RequestedTopic(name, partitions));
            return this;
        }

        /** Adds a fully specified topic that is created before the first test. */
        public Builder topic(NewTopic topic) {
            completeTopics.add(topic);
            return this;
        }

        /** @throws IllegalArgumentException if the number of brokers is out of its range */
        public FlotillaExtension build() {
            List<NewTopic> all = new ArrayList<>(completeTopics);
            topics.forEach(topic -> all.add(ClusterPlan.topic(topic.name(), topic.partitions(), brokers)));
            return new FlotillaExtension(new ClusterPlan(brokers, settings, all));
        }
    }

    /**
     * Returns the cluster of the current test.
     *
     * @throws IllegalStateException before the first test and after the last one
     */
    public EmbeddedCluster cluster() {
        return running().cluster();
    }

    /**
     * Returns a client of the cluster, which is closed with it.
     *
     * @throws IllegalStateException as {@link #cluster()}
     */
    public FlotillaClient client() {
        return running().client();
    }

    private RunningCluster running() {
        RunningCluster known = current;
        if (known == null) {
            throw new IllegalStateException(
                    "no cluster is running; it runs from the first to the last test of a class if the extension's field"
                            + " is static, and otherwise during each test");
        }
        return known;
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        if (lifeFor(context) == Life.CLASS) {
            startUnlessRunning(context);
        }
    }

    /** JUnit does not call {@link #beforeAll} on an extension in an instance field. */
    @Override
    public void beforeEach(ExtensionContext context) throws IOException {
        startUnlessRunning(context);
    }

    private Life lifeFor(ExtensionContext context) {
        return ownPlan != null ? Life.CLASS : annotation(context).life();
    }

    private void startUnlessRunning(ExtensionContext context) throws IOException {
        Store store = context.getStore(namespace);
        if (store.get(RUNNING, RunningCluster.class) == null) {
            RunningCluster started =
                    RunningCluster.start(ownPlan != null ? ownPlan : ClusterPlan.of(annotation(context)));
            store.put(RUNNING, started);
            current = started;
        }
    }

    private static FlotillaTest annotation(ExtensionContext context) {
        Optional<FlotillaTest> found = Optional.empty();
        for (Class<?> type = context.getRequiredTestClass(); found.isEmpty() && type != null; ) {
            found = Optional.ofNullable(type.getAnnotation(FlotillaTest.class));
            type = type.getEnclosingClass();
        }
        return found.orElseThrow(() -> new ExtensionConfigurationException(
                "there is no @FlotillaTest on " + context.getRequiredTestClass().getName()
                        + "; put it there instead of @ExtendWith, or register the extension in a field"));
    }

    /** Removes only what this context stored, not what an enclosing one did. */
    @Override
    public void afterEach(ExtensionContext context) {
        end(context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        end(context);
    }

    private void end(ExtensionContext context) {
        RunningCluster ended = context.getStore(namespace).remove(RUNNING, RunningCluster.class);
        if (ended != null) {
            current = null;
            ended.close();
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        return type == EmbeddedCluster.class || type == FlotillaClient.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        RunningCluster running = context.getStore(namespace).get(RUNNING, RunningCluster.class);
        if (running == null) {
            throw new ParameterResolutionException("no cluster runs yet for " + parameter.getParameter()
                    + "; take it in a test method or a method before each test, or let it live as long as the class");
        }
        return parameter.getParameter().getType() == EmbeddedCluster.class ? running.cluster() : running.client();
    }
}
