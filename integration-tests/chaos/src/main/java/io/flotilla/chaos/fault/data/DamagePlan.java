package io.flotilla.chaos.fault.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;

/**
 * Chooses which file of which storage unit is corrupted and how, from the seed, the round and the existing files. All
 * files of a unit are equally likely, whatever their size, and so are all bytes of a file.
 */
public final class DamagePlan {
    private static final int DRAWS_MAX = 20;
    private static final int[] BLOCK_BYTES = {512, 4096};
    /** One in so many truncations leaves nothing, and one in so many blocks of zeros is all of the file. */
    private static final int WHOLE_FILE_EVERY = 4;

    private final long seed;
    private final List<Corruption> mutations;
    private final UnaryOperator<Path> earlier;

    /**
     * @param mutations one or more
     * @param earlier   where a copy of a file from some rounds ago is, if there is one
     */
    public DamagePlan(long seed, List<Corruption> mutations, UnaryOperator<Path> earlier) {
        this.seed = seed;
        this.mutations = List.copyOf(mutations);
        this.earlier = earlier;
    }

    /**
     * At most one damage for each unit, no file of which changes meanwhile.
     *
     * @param limit of damages, 1 or more
     */
    public List<Damage> draw(int round, List<StorageUnit> units, int limit) throws IOException {
        long roundSeed = new SplittableRandom(seed).nextLong() + round;
        var random = new SplittableRandom(roundSeed);
        List<StorageUnit> left = new ArrayList<>(units);
        Collections.shuffle(left, new Random(roundSeed));
        List<Damage> damages = new ArrayList<>();
        while (damages.size() < limit && !left.isEmpty()) {
            StorageUnit storageUnit = left.remove(0);
            List<Path> files = files(storageUnit);
            if (!files.isEmpty()) {
                Path file = files.get(random.nextInt(files.size()));
                damages.addAll(damage(storageUnit, file, left, limit - damages.size(), random));
            }
        }
        return damages;
    }

    /** An empty file can only be deleted. */
    private List<Path> files(StorageUnit storageUnit) throws IOException {
        return storageUnit.files().stream()
                .filter(file ->
                        mutations.contains(Corruption.DELETE) || file.toFile().length() > 0)
                .toList();
    }

    /** One damage, or two when the file changes places with another unit's, which then is used up. */
    private List<Damage> damage(
            StorageUnit storageUnit, Path file, List<StorageUnit> others, int limit, SplittableRandom random)
            throws IOException {
        byte[] before = Files.readAllBytes(file);
        if (before.length == 0) {
            return List.of(changed(storageUnit, file, before, Corruption.DELETE, random));
        }
        for (int draw = 0; draw < DRAWS_MAX; draw++) {
            Corruption corruption = Corruption.draw(mutations, random);
            List<Damage> damages = corruption == Corruption.SWAP && limit > 1 && random.nextBoolean()
                    ? swapped(storageUnit, file, before, others)
                    : List.of(changed(storageUnit, file, before, corruption, random));
            if (!damages.isEmpty() && damages.stream().allMatch(Damage::isChange)) {
                return damages;
            }
        }
        return List.of(flipped(storageUnit, file, before, random)); // zeros are hard to zero
    }

    private Damage changed(
            StorageUnit storageUnit, Path file, byte[] before, Corruption corruption, SplittableRandom random)
            throws IOException {
        return switch (corruption) {
            case FLIP -> flipped(storageUnit, file, before, random);
            case TRUNCATE -> {
                int left = random.nextInt(WHOLE_FILE_EVERY) == 0 ? 0 : random.nextInt(before.length);
                yield new Damage(
                        storageUnit,
                        file,
                        corruption,
                        "to " + left + " of " + before.length + " bytes",
                        before,
                        Arrays.copyOf(before, left));
            }
            case ZERO -> zeroed(storageUnit, file, before, random);
            case SWAP -> {
                Path copy = earlier.apply(file);
                byte[] old = Files.exists(copy) ? Files.readAllBytes(copy) : before;
                yield new Damage(storageUnit, file, corruption, "for an earlier state", before, old);
            }
            case DELETE -> new Damage(storageUnit, file, corruption, "of " + before.length + " bytes", before, null);
        };
    }

    private static Damage flipped(StorageUnit storageUnit, Path file, byte[] before, SplittableRandom random)
            throws IOException {
        int position = random.nextInt(before.length);
        int bit = random.nextInt(Byte.SIZE);
        byte[] after = before.clone();
        after[position] ^= (byte) (1 << bit);
        return new Damage(storageUnit, file, Corruption.FLIP, "at byte " + position + " bit " + bit, before, after);
    }

    private static Damage zeroed(StorageUnit storageUnit, Path file, byte[] before, SplittableRandom random)
            throws IOException {
        int block = BLOCK_BYTES[random.nextInt(BLOCK_BYTES.length)];
        boolean all = random.nextInt(WHOLE_FILE_EVERY) == 0;
        int from = all ? 0 : random.nextInt(before.length) / block * block;
        int to = all ? before.length : Math.min(before.length, from + block);
        byte[] after = before.clone();
        Arrays.fill(after, from, to, (byte) 0);
        return new Damage(storageUnit, file, Corruption.ZERO, "from byte " + from + " to " + to, before, after);
    }

    private static List<Damage> swapped(StorageUnit storageUnit, Path file, byte[] before, List<StorageUnit> others)
            throws IOException {
        for (StorageUnit other : others) {
            for (Path partner : other.files()) {
                if (other.kindOf(partner).equals(storageUnit.kindOf(file))) {
                    byte[] content = Files.readAllBytes(partner);
                    others.remove(other);
                    return List.of(
                            new Damage(storageUnit, file, Corruption.SWAP, "with that of " + other, before, content),
                            new Damage(
                                    other, partner, Corruption.SWAP, "with that of " + storageUnit, content, before));
                }
            }
        }
        return List.of();
    }
}
