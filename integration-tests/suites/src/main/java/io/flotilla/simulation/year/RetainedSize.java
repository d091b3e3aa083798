package io.flotilla.simulation.year;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the heap that the product's objects retain, by walking their references. Unlike a reading of the JVM's used heap, the
 * result is repeatable and leaves out the model and the simulated disk. The JDK's containers are walked through their interfaces,
 * so their spare capacity is not counted.
 */
final class RetainedSize {
    private static final int HEADER_BYTES = 16;
    private static final int FIELD_BYTES = 8;

    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            List<Field> fields = new ArrayList<>();
            for (Class<?> owner = type; isProduct(owner); owner = owner.getSuperclass()) {
                for (Field field : owner.getDeclaredFields()) {
                    if (!Modifier.isStatic(field.getModifiers())) {
                        field.setAccessible(true);
                        fields.add(field);
                    }
                }
            }
            return fields;
        }
    };

    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Deque<Object> pending = new ArrayDeque<>();
    private final Predicate<Object> excluded;
    private long bytes;

    private RetainedSize(Predicate<Object> excluded) {
        this.excluded = excluded;
    }

    /** Returns the bytes that are reachable from the roots without passing through an excluded object. */
    static long of(List<?> roots, Predicate<Object> excluded) {
        RetainedSize size = new RetainedSize(excluded);
        roots.forEach(size::reference);
        while (!size.pending.isEmpty()) {
            size.visit(size.pending.pop());
        }
        return size.bytes;
    }

    private static boolean isProduct(Class<?> type) {
        return type.getName().startsWith("io.flotilla.") && !type.getName().startsWith("io.flotilla.simulation.");
    }

    private void reference(@Nullable Object target) {
        bytes += FIELD_BYTES;
        if (target != null && !excluded.test(target) && seen.add(target)) {
            pending.push(target);
        }
    }

    private void visit(Object object) {
        bytes += HEADER_BYTES;
        if (isProduct(object.getClass())) {
            FIELDS.get(object.getClass())
                    .forEach(field -> reference(field.getType().isPrimitive() ? null : valueOf(field, object)));
        } else if (object instanceof Collection<?> elements) {
            elements.forEach(this::reference);
        } else if (object instanceof Map<?, ?> map && !(map instanceof WeakHashMap)) {
            map.forEach((key, value) -> {
                reference(key);
                reference(value);
            });
        } else if (object instanceof Object[] elements) {
            Arrays.stream(elements).forEach(this::reference);
        } else if (object instanceof Optional<?> optional) {
            reference(optional.orElse(null));
        } else if (object instanceof AtomicReference<?> atomic) {
            reference(atomic.get());
        } else if (object instanceof String text) {
            bytes += text.length();
        } else if (object instanceof ByteBuffer buffer) {
            bytes += buffer.capacity();
        } else if (object.getClass().isArray()) {
            bytes += (long) Array.getLength(object) * (object instanceof byte[] ? 1 : FIELD_BYTES);
        }
    }

    private static @Nullable Object valueOf(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException impossible) {
            throw new IllegalStateException(field + " was made accessible", impossible);
        }
    }
}
