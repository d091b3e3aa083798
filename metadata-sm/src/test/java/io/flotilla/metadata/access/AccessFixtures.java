package io.flotilla.metadata.access;

import io.flotilla.metadata.Fixtures;
import io.flotilla.metadata.MetadataImage;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/** Users, ACLs and quotas for tests. The random ones use few names, so that they overlap. */
public final class AccessFixtures {
    /** This image has the feature level that access needs, and nothing else. */
    public static final MetadataImage READY =
            MetadataImage.empty(Fixtures.CLUSTER).withFeatureLevel(4);

    static final List<String> USERS = List.of("ann", "bob", "CN=Zoë,O=a:b");
    static final List<String> HOSTS = List.of("192.0.2.1", "192.0.2.2", "2001:db8:0:0:0:0:0:1");

    private AccessFixtures() {}

    /** Returns keys of the right shape that cost nothing to make; they are of no password. */
    public static ScramKeys keys(ScramMechanism mechanism, int variant) {
        return ScramKeys.ofStored(
                filled(16, variant),
                filled(mechanism.keyBytes(), variant + 1),
                filled(mechanism.keyBytes(), variant + 2),
                4_096);
    }

    private static byte[] filled(int length, int value) {
        byte[] bytes = new byte[length];
        Arrays.fill(bytes, (byte) value);
        return bytes;
    }

    /** Returns a rule that lets a user read a topic from any host. */
    public static Acl reading(String user, String topic) {
        return new Acl("User:" + user, "*", Operation.READ, Resource.Type.TOPIC, topic, false, true);
    }

    public static QuotaSubject user(String name) {
        return new QuotaSubject(Optional.of(name), Optional.empty());
    }

    public static QuotaSubject client(String id) {
        return new QuotaSubject(Optional.empty(), Optional.of(id));
    }

    public static QuotaSubject pair(String user, String clientId) {
        return new QuotaSubject(Optional.of(user), Optional.of(clientId));
    }

    /** Returns a change that is mostly good. */
    public static AccessChange change(Random random) {
        String user = pick(USERS, random);
        ScramMechanism mechanism = pick(List.of(ScramMechanism.values()), random);
        QuotaSubject subject = pick(List.of(user(user), user(""), client("app"), pair(user, ""), pair("", "")), random);
        QuotaKey key = pick(List.of(QuotaKey.values()), random);
        return switch (random.nextInt(9)) {
            case 0, 1 ->
                new AccessChange.SetUser(
                        user, Map.of(mechanism, keys(mechanism, random.nextInt(2))), Set.of(), random.nextBoolean());
            case 2 -> new AccessChange.SetUser(user, Map.of(), Set.of(mechanism), true);
            case 3 -> new AccessChange.DeleteUser(user);
            case 4 -> new AccessChange.ChangeAcls(rules(random, 2), rules(random, 2));
            case 5 ->
                new AccessChange.ChangeAcls(List.of(reading(user, "a")), List.of(reading(pick(USERS, random), "a")));
            case 6, 7 -> new AccessChange.ChangeQuota(subject, Map.of(key, (long) random.nextInt(4)), Set.of());
            default -> new AccessChange.ChangeQuota(subject, Map.of(), Set.of(key));
        };
    }

    static List<Acl> rules(Random random, int count) {
        return Stream.generate(() -> rule(random)).limit(count).toList();
    }

    private static Acl rule(Random random) {
        Resource resource = resource(random);
        return new Acl(
                "User:" + (random.nextInt(3) == 0 ? "*" : pick(USERS, random)),
                random.nextInt(3) == 0 ? pick(HOSTS, random) : "*",
                random.nextInt(4) == 0 ? Operation.ALL : operation(random),
                resource.type(),
                resource.name(),
                random.nextBoolean(),
                random.nextInt(3) > 0);
    }

    /** Returns any operation that a caller can ask for. */
    static Operation operation(Random random) {
        return pick(List.copyOf(EnumSet.complementOf(EnumSet.of(Operation.ALL))), random);
    }

    static Resource resource(Random random) {
        String name = pick(List.of("*", "a", "b", "aa", "ab", "aab", "aba", "abab", "a*", "é"), random);
        return switch (random.nextInt(8)) {
            case 0 -> Resource.CLUSTER;
            case 1 -> Resource.transactionalId(name);
            case 2, 3 -> Resource.group(name);
            default -> Resource.topic(name);
        };
    }

    static <T> T pick(List<T> items, Random random) {
        return items.get(random.nextInt(items.size()));
    }
}
